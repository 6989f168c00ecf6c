package io.nemcon.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is refused before a certificate is made, and how configurations are written. */
class InitCommandTest {

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            init                                      | name the nodes
            init --nodes tm1,tm2                      | has 2 nodes
            init --nodes tm1,TM1:7650,tm3             | is listed twice
            init --nodes tm1,tm2,                     | a comma too many
            init --nodes tm1;tm2;tm3                  | not semicolons
            init --nodes ..                           | be the host of a node
            init --nodes tm1+OU=x                     | be the host of a node
            init --nodes *.example.com                | be the host of a node
            init --nodes 0.0.0.0                      | be the host of a node
            init --nodes 10.0.0.256                   | be the host of a node
            init --nodes [::1]:7650                   | be the host of a node
            init --nodes tm1:70000                    | is not between 1 and 65535
            init --nodes tm1 --days 0                 | between 1 and 1825
            init --nodes tm1 --days 1826              | between 1 and 1825
            init --nodes tm1 --name a,CN=b            | be the name of a context
            init --nodes tm1 --application ../app     | be the name of a credential
            init --nodes tm1 --application shared     | be the name of a credential
            init --nodes tm1 --application Operator   | need different names
            init --nodes tm1 --resources orders;stock | not semicolons
            init --nodes tm1 --locks a*b              | app.locks
            init --kubernetes --nodes tm1             | leave out --nodes
            init --nodes tm1 --namespace infra        | needs --kubernetes
            init --kubernetes --namespace a.b         | name of a Kubernetes namespace
            init --kubernetes --operator Anna         | name of a Kubernetes Secret
            """)
    void wrongUsageIsExplainedAndWritesNothing(String command, String message) {
        assertThat(new Operator(home).expect(2, command.split(" "))).contains(message);

        assertThat(home).isEmptyDirectory();
    }

    @Test
    void aLineBreakInAValueCannotAddAKey() {
        assertThat(new Operator(home).expect(2, "init", "--nodes", "tm1", "--locks", "a\napp.role=node"))
                .contains("--locks must not contain line breaks");
    }

    @Test
    void aFolderWithAFileIsLeftAlone() throws Exception {
        Operator operator = new Operator(home);
        Files.writeString(Files.createDirectory(operator.setup()).resolve("notes"), "mine");

        assertThat(operator.expect(1, "init", "--nodes", "tm1")).contains("exists already", "--folder");

        assertThat(operator.files()).isEqualTo(Map.of("nemcon-setup/notes", "mine"));
    }

    @Test
    void aContextOfTheSameNameIsLeftAlone() throws Exception {
        Operator operator = new Operator(home);
        operator.run("context", "set", "nemcon", "--nodes", "other:7650");
        Map<String, String> before = operator.files();

        assertThat(operator.expect(1, "init", "--nodes", "tm1")).contains("the context nemcon exists", "--name");

        assertThat(operator.files()).isEqualTo(before);
    }

    @Test
    void laterCommandsSayWhichFolderTheyNeed() {
        assertThat(new Operator(home).expect(1, "certificate", "renew")).contains("'nemcon init' wrote with --folder");
    }

    @Test
    void aRuntimeWithoutKeytoolIsReportedWithTheRemedy() {
        assertThatThrownBy(() -> new Keytool(home.resolve("keytool")).generate("CN=tm1", 1, List.of(), null))
                .hasMessageContaining("which this Java runtime lacks; set JAVA_HOME");
    }

    @Test
    void aNodeOnItsOwnMachineListensEverywhereAndGetsTheDataFolderAsItWasGiven() throws Exception {
        String data = "D:\\new data\\zürich #1";
        Setup setup = new Setup("shop", NodeAddresses.list("tm1, tm2:7000,10.0.0.3"), data, false);
        Properties node = new Properties();

        node.load(new StringReader(NodeConfiguration.of(setup, setup.nodes().get(1))));

        assertThat(node)
                .containsEntry("node.address", "tm2:7000")
                .containsEntry("node.listen", "0.0.0.0:7000")
                .containsEntry("group.nodes", "tm1:7650,tm2:7000,10.0.0.3:7650")
                .containsEntry("group.founding", "manual")
                .containsEntry("data.folder", data)
                .doesNotContainKey("group.join");
    }
}
