package io.nemcon.daemon.console;

import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.daemon.http.HttpStatus;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Serves the console's files, for the path {@code /}. They hold nothing of the group, so everybody may read them: the
 * login is among them.
 */
public final class ConsoleRoute implements HttpRoute {

    /** Nothing but these files is run or shown, whatever a name in the group's data says. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final Pattern FILE = Pattern.compile("/console/((?:pages/)?[a-z]+\\.([a-z]+))");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    @Override
    public boolean isPublic() {
        return true;
    }

    @Override
    public HttpAnswer answer(HttpAsk ask) throws IOException {
        if (!ask.method().equals("GET")) {
            return HttpAnswer.text(HttpStatus.NOT_ALLOWED, "the console's files allow only GET\n");
        }
        Matcher file = FILE.matcher(ask.path().equals("/") ? "/console/index.html" : ask.path());
        if (!file.matches() || !TYPES.containsKey(file.group(2))) {
            return nothing(ask);
        }
        try (InputStream in = ConsoleRoute.class.getResourceAsStream(file.group(1))) {
            return in == null ? nothing(ask) : found(TYPES.get(file.group(2)), in.readAllBytes());
        }
    }

    private static HttpAnswer nothing(HttpAsk ask) {
        return HttpAnswer.text(HttpStatus.NOT_FOUND, "there is no page " + ask.path() + "; the console is at /\n");
    }

    /** The browser asks each time whether a file is still the same: after an upgrade no old one meets new ones. */
    private static HttpAnswer found(String type, byte[] body) {
        CRC32 sum = new CRC32();
        sum.update(body);
        Map<String, String> headers = Map.of(
                "Content-Security-Policy",
                POLICY,
                "Cache-Control",
                "no-cache",
                "ETag",
                '"' + Long.toHexString(sum.getValue()) + '"');
        return new HttpAnswer(HttpStatus.OK, type, headers, body.length, to -> to.write(body));
    }
}
