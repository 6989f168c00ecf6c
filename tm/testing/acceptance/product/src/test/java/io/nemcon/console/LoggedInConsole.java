package io.nemcon.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.demo.Launcher;
import io.nemcon.harness.CommandRun;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.GroupLogin;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.WireEndpoints;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with credentials, and a browser in which an operator has logged in to its console. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
abstract class LoggedInConsole {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    final Teardown ofClass = new Teardown();

    Path folder;
    Browser browser;
    TmGroup group;
    GroupLogin login;
    WireEndpoint zooKeeper;
    Teardown ofTest;

    private String address;

    abstract boolean usesTls();

    @BeforeAll
    void startNodeAndBrowser(@TempDir Path temporary) throws Exception {
        folder = temporary;
        List<WireEndpoint> ports = WireEndpoints.free(2);
        String listen = ports.getFirst().toString();
        zooKeeper = ports.getLast();
        Path secret = secretFile("group.secret", secretOf("nodes"));
        Path credentials = secretFile(
                "credentials.properties",
                "anna.role=operator\nanna.secret=%s\nrita.role=reader\nrita.secret=%s\n"
                        .formatted(secretOf("anna"), secretOf("rita")));
        Map<String, String> settings = new HashMap<>(Map.of(
                "http.listen", listen,
                "zookeeper.listen", zooKeeper.toString(),
                "security.secretFile", secret.toString(),
                "security.credentialsFile", credentials.toString()));
        if (usesTls()) {
            Path setup = folder.resolve("setup");
            new CommandRun(Launcher::commandLine)
                    .expect(0, "init", "--nodes", "127.0.0.1", "--no-context", "--folder", setup.toString());
            settings.put(
                    "http.certificate",
                    setup.resolve("nodes/127.0.0.1/node.pem").toString());
            settings.put(
                    "http.privateKey", setup.resolve("nodes/127.0.0.1/node.key").toString());
        }
        group = ofClass.add(TmGroup.start(folder, GroupLaunch.of(1).withSettings(_ -> settings)));
        login = new GroupLogin(group.endpoints(), secret, null, null, null);
        address = (usesTls() ? "https://" : "http://") + listen + "/";
        browser = ofClass.add(Browser.start(folder));
    }

    private Path secretFile(String name, String content) throws IOException {
        Path file = Files.writeString(folder.resolve(name), content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    static String secretOf(String credential) {
        return "the-secret-of-" + credential;
    }

    @BeforeEach
    void logInAsOperator() throws Exception {
        ofTest = new Teardown();
        browser.size(1280, 800, "light");
        // An open console would reload itself when its session ends, and so interrupt the next navigation.
        browser.open("about:blank");
        endSession();
        open("now");
        logIn("anna");
    }

    final void logIn(String credential) throws Exception {
        browser.fill("Your name", credential);
        browser.fill("Password", secretOf(credential));
        browser.press("Enter");
        browser.see("Log out");
    }

    @AfterEach
    void noScriptHasFailed() throws Exception {
        browser.cut("**", Browser.Cut.NOTHING);
        ofTest.close();
        assertThat(browser.complaints()).isEmpty();
    }

    @AfterAll
    void stopAll() throws Exception {
        ofClass.close();
    }

    final void endSession() throws Exception {
        browser.endSession(address);
    }

    final void open(String page) throws Exception {
        browser.open(address + "#/" + page);
    }

    /** Connects an application for the rest of the test. */
    final Nemcon connect(String name) throws IOException {
        return ofTest.add(Nemcon.open(login.client().name(name)));
    }

    /** Presses the button, and waits for the dry run of its dialog. */
    final void begin(String button, String reason) throws Exception {
        browser.click("button", button);
        browser.see("Would be accepted");
        browser.fill("Reason", reason);
    }

    /** The browser takes one order at a time, so the condition is tested on this thread. */
    static ConditionFactory eventually() {
        return await().pollInSameThread().atMost(TIMEOUT);
    }
}
