package io.nemcon.daemon.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleRouteTest {

    private static final Pattern IN_PAGE = Pattern.compile("(?:src|href)=\"(console/[^\"]+)\"");
    private static final Pattern IMPORT = Pattern.compile("from \"(\\.[^\"]+)\"");

    private final ConsoleRoute route = new ConsoleRoute();

    private HttpAnswer ask(String method, String path) throws Exception {
        return route.answer(new HttpAsk(method, path, Map.of(), new byte[0], "", false));
    }

    private String read(String path) throws Exception {
        HttpAnswer answer = ask("GET", path);
        assertThat(answer.status()).as(path).isEqualTo(200);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        answer.body().writeTo(body);
        assertThat(answer.length()).isEqualTo(body.size());
        return body.toString(StandardCharsets.UTF_8);
    }

    /** All files of the console: those that the first page names, and what they import. */
    private Map<String, String> files() throws Exception {
        Map<String, String> files = new LinkedHashMap<>();
        files.put("/", read("/"));
        Deque<String> open = new ArrayDeque<>();
        IN_PAGE.matcher(files.get("/")).results().forEach(file -> open.add("/" + file.group(1)));
        while (!open.isEmpty()) {
            String path = open.remove();
            if (!files.containsKey(path)) {
                String text = read(path);
                files.put(path, text);
                IMPORT.matcher(text)
                        .results()
                        .forEach(file ->
                                open.add(URI.create(path).resolve(file.group(1)).toString()));
            }
        }
        return files;
    }

    @Test
    void everyFileThatAnotherOneNamesIsThere() throws Exception {
        assertThat(files()).hasSizeGreaterThan(20).containsKey("/console/pages/incidents.js");
    }

    @Test
    void nothingButItsOwnFilesIsRunOrLoaded() throws Exception {
        assertThat(ask("GET", "/").headers().get("Content-Security-Policy"))
                .startsWith("default-src 'none'; script-src 'self'; style-src 'self'")
                .doesNotContain("unsafe", "http", "*");
        files().forEach((path, text) -> assertThat(text)
                .as(path)
                .doesNotContain(
                        "innerHTML",
                        "outerHTML",
                        "insertAdjacentHTML",
                        "document.write",
                        "eval(",
                        "<style",
                        "onclick=\"")
                .doesNotContainPattern("https?://(?!www\\.w3\\.org/2000/svg)"));
    }

    @Test
    void aChangedFileHasAnotherTag() throws Exception {
        assertThat(ask("GET", "/console/app.js").headers().get("ETag"))
                .matches("\"[0-9a-f]+\"")
                .isNotEqualTo(ask("GET", "/console/dom.js").headers().get("ETag"))
                .isEqualTo(ask("GET", "/console/app.js").headers().get("ETag"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/console/../version.properties",
                "/console/pages/../../log.xml",
                "/console/ConsoleRoute.class",
                "/console//index.html",
                "/console/",
                "/favicon.ico",
                "/<script>alert(1)</script>"
            })
    void nothingElseIsServed(String path) throws Exception {
        HttpAnswer answer = ask("GET", path);
        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.type()).startsWith("text/plain");
    }

    @Test
    void filesAreOnlyRead() throws Exception {
        assertThat(ask("POST", "/").status()).isEqualTo(405);
    }
}
