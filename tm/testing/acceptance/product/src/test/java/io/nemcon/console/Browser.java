package io.nemcon.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.TalkingProcess;
import io.nemcon.harness.OneLineJson;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real browser, told by {@code remote.mjs} what a person does there. Needs Chromium, Node.js and npm on the path; a
 * test that lacks them fails.
 */
final class Browser implements AutoCloseable {

    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long INSTALL_MINUTES = 3;

    private final TalkingProcess remote;

    private Browser(TalkingProcess remote) {
        this.remote = remote;
    }

    static Browser start(Path folder) throws Exception {
        Path chromium = onPath(NAMES);
        Path node = onPath(List.of("node"));
        Path npm = onPath(List.of("npm"));
        if (chromium == null || node == null || npm == null) {
            throw new IOException("this test needs chromium, node and npm on the PATH."
                    + " On Debian, run: apt-get install chromium nodejs npm");
        }
        Path program = Path.of(Objects.requireNonNull(Browser.class.getResource("/browser/remote.mjs"))
                .toURI());
        install(npm, program.getParent());
        TalkingProcess remote = new TalkingProcess(ChildProcess.startProgram(
                "browser", folder.resolve("browser.log"), List.of("" + node, "" + program, "" + chromium)));
        Browser browser = new Browser(remote);
        browser.answer();
        return browser;
    }

    private static Path onPath(List<String> names) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> names.stream().map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst()
                .orElse(null);
    }

    private static void install(Path npm, Path folder) throws Exception {
        if (Files.exists(folder.resolve("node_modules/.package-lock.json"))) {
            return;
        }
        // Not this process's own input and output: they carry the build's talk with it, and npm would take part in it.
        Path log = folder.resolve("npm.log");
        Process install = new ProcessBuilder("" + npm, "ci", "--ignore-scripts", "--no-audit", "--no-fund")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        install.getOutputStream().close();
        if (!install.waitFor(INSTALL_MINUTES, TimeUnit.MINUTES) || install.exitValue() != 0) {
            install.destroy();
            throw new IOException("'npm ci' failed in " + folder + ": " + Files.readString(log));
        }
    }

    /** Gives an order: its name, then names and values of what belongs to it. */
    private List<String> order(String does, Object... more) throws Exception {
        remote.tell(OneLineJson.of(json -> {
            json.writeStringField("do", does);
            for (int i = 0; i < more.length; i += 2) {
                json.writePOJOField((String) more[i], more[i + 1]);
            }
        }));
        return answer();
    }

    private List<String> answer() throws Exception {
        String line = remote.hear(TIMEOUT);
        if (line == null) {
            throw new IOException(
                    "the browser says nothing: " + remote.process().obituary());
        }
        List<String> values = new ArrayList<>();
        try (JsonParser json = new JsonFactory().createParser(line)) {
            json.nextToken();
            boolean failed = "failed".equals(json.nextFieldName());
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
                    values.add(json.getText());
                }
            }
            if (failed) {
                throw new AssertionError(values.get(0));
            }
        }
        return values;
    }

    void open(String url) throws Exception {
        order("open", "url", url);
    }

    /** Has a page open in so many more tabs, which nobody sees. */
    void openTabs(String url, int number) throws Exception {
        order("tabs", "url", url, "number", number);
    }

    /** Answers a question to the API in the node's place; with an empty body the node answers again. */
    void pretend(String path, String body) throws Exception {
        order("answer", "path", path, "body", body);
    }

    /** What a failing network cuts off. */
    enum Cut {
        NOTHING,
        REQUESTS,
        ANSWERS
    }

    /** @param path below that of the API, with the wildcard {@code **} */
    void cut(String path, Cut what) throws Exception {
        order(
                "cut",
                "path",
                path,
                "what",
                what == Cut.NOTHING ? "" : what.name().toLowerCase(Locale.ROOT));
    }

    /** Asks the API with the page's login. Returns all values of the field in its answer, at any depth. */
    List<String> ask(String path, String field) throws Exception {
        return order("ask", "method", "GET", "path", path, "field", field);
    }

    /** Ends the session on the node, without the page's knowledge. */
    void endSession(String address) throws Exception {
        order("ask", "method", "DELETE", "path", "session", "field", "", "base", address);
    }

    void back() throws Exception {
        order("back");
    }

    void reload() throws Exception {
        order("reload");
    }

    String title() throws Exception {
        return order("title").get(0);
    }

    /** Returns the distance of an element from the top of the window, in pixels. */
    int top(String selector) throws Exception {
        return Integer.parseInt(order("top", "selector", selector).get(0));
    }

    boolean isFocusVisible() throws Exception {
        return Boolean.parseBoolean(order("focusIsVisible").get(0));
    }

    /** Returns the texts of those elements that are neither hidden nor cut off. */
    List<String> wholeTexts(String selector) throws Exception {
        return order("wholeTexts", "selector", selector);
    }

    void choose(String label, String option) throws Exception {
        order("choose", "label", label, "text", option);
    }

    /** Waits until this text is on the page. */
    void see(String... texts) throws Exception {
        for (String text : texts) {
            order("see", "text", text);
        }
    }

    /** Waits until this text is no longer on the page. */
    void miss(String text) throws Exception {
        order("miss", "text", text);
    }

    void click(String role, String name) throws Exception {
        order("click", "role", role, "name", name);
    }

    void fill(String label, String text) throws Exception {
        order("fill", "label", label, "text", text);
    }

    /** Presses keys, which are separated by blanks. */
    void press(String keys) throws Exception {
        order("press", "keys", keys);
    }

    /** Returns the words of what has the focus. */
    String focused() throws Exception {
        return order("focused").get(0);
    }

    int count(String selector) throws Exception {
        return Integer.parseInt(order("count", "selector", selector).get(0));
    }

    /** Returns the text of each element that the selector finds, also of those in closed details. */
    List<String> texts(String selector) throws Exception {
        return order("texts", "selector", selector);
    }

    /** Scrolls down until this text is drawn. */
    void find(String text) throws Exception {
        order("find", "text", text);
    }

    void size(int width, int height, String scheme) throws Exception {
        order("size", "width", width, "height", height, "scheme", scheme);
    }

    int overflow() throws Exception {
        return Integer.parseInt(order("overflow").get(0));
    }

    /** Returns the words in tables that are broken across lines. */
    List<String> brokenWords() throws Exception {
        return order("brokenWords");
    }

    void picture(Path file) throws Exception {
        order("picture", "file", file.toAbsolutePath().toString());
    }

    /** Returns what keeps people with a screen reader, a keyboard or weak eyes from using the page. */
    List<String> barriers() throws Exception {
        return order("barriers");
    }

    /** Returns errors of scripts, dialogs that nobody expects, and requests to other hosts, since the last call. */
    List<String> complaints() throws Exception {
        return order("complaints");
    }

    @Override
    public void close() {
        remote.close();
    }
}
