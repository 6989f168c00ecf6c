package io.nemcon.wire.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration files as people, editors and shells save them. */
class ConfigFileTest {

    private enum Key implements Setting {
        LISTEN,
        TIMEOUT,
        FOLDER,
        TRUST,
        SECRET;

        @Override
        public String key() {
            return "node." + name().toLowerCase(Locale.ROOT);
        }

        @Override
        public String byDefault() {
            return this == TIMEOUT ? "1s" : "";
        }

        @Override
        public String meaning() {
            return key();
        }

        @Override
        public boolean isSecret() {
            return this == SECRET;
        }
    }

    private static final KnownSettings KNOWN = new KnownSettings() {
        @Override
        public Collection<Key> fixed() {
            return List.of(Key.values());
        }

        @Override
        public Optional<Key> find(String key) {
            return fixed().stream().filter(one -> one.key().equals(key)).findFirst();
        }

        @Override
        public String help() {
            return "help";
        }
    };

    @TempDir
    Path folder;

    private Path save(String text, Charset charset) throws IOException {
        return Files.write(folder.resolve("node.properties"), text.getBytes(charset));
    }

    private static ConfigValues read(Path file, Map<String, String> environment) {
        return new ConfigValues(KNOWN, file, environment, List.of());
    }

    private ConfigReader reader(String... lines) throws IOException {
        return new ConfigReader(read(save(String.join("\n", lines), StandardCharsets.UTF_8), Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "UTF-8,\uFEFF", "UTF-16LE,\uFEFF", "UTF-16BE,\uFEFF"})
    void aFileIsReadWhateverItsEditorSavedItAs(String charset, String mark) throws Exception {
        String text = mark + "node.listen=127.0.0.1:7650\r\nnode.secret=schl\u00FCssel\r\n";

        ConfigValues values = read(save(text, Charset.forName(charset)), Map.of());

        values.check();
        assertThat(values.get(Key.LISTEN)).isEqualTo("127.0.0.1:7650");
        assertThat(values.get(Key.SECRET)).isEqualTo("schl\u00FCssel");
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-1, # f\u00FCr uns, line 2 is not in UTF-8: save the file in UTF-8",
        "ISO-8859-1, node.secret=schl\u00FCssel, line 2 is not in UTF-8: save the file in UTF-8",
        "UTF-16LE, node.secret=x, UTF-16 without a byte-order mark",
        "UTF-16BE, node.secret=x, UTF-16 without a byte-order mark"
    })
    void aFileInAnotherEncodingIsRefusedWithTheCause(String charset, String line, String cause) throws Exception {
        Path file = save("node.listen=127.0.0.1:7650\r\n" + line, Charset.forName(charset));

        assertThatThrownBy(() -> read(file, Map.of()).check()).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:7650 # this machine only",
                "\"127.0.0.1:7650\"",
                "'127.0.0.1:7650'  # this machine only",
                "\u00A0127.0.0.1:7650\u200B"
            })
    void whatPeoplePutAroundAValueIsNoPartOfIt(String value) throws Exception {
        WireEndpoint nowhere = new WireEndpoint("nowhere", 1);

        assertThat(reader("node.listen=" + value).endpoint(Key.LISTEN, nowhere))
                .isEqualTo(new WireEndpoint("127.0.0.1", 7650));
        assertThat(reader("node.timeout=\"30 s\" # long").duration(Key.TIMEOUT)).isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void aSecretMayHaveAllOfThatInIt() throws Exception {
        assertThat(reader("node.secret=\"a b\" #c").text(Key.SECRET, "")).isEqualTo("\"a b\" #c");
    }

    @Test
    void pathsBeginAtTheFileThatNamesThem() throws Exception {
        Path trust = Files.writeString(folder.resolve("ca.pem"), "x");

        ConfigReader reader = reader("node.trust=ca.pem", "node.folder=\"data\" # on the fast disk");

        assertThat(reader.file(Key.TRUST)).isEqualTo(trust);
        assertThat(reader.folder(Key.FOLDER)).isEqualTo(folder.resolve("data"));
        assertThat(reader("node.folder=~/data").folder(Key.FOLDER))
                .isEqualTo(Path.of(System.getProperty("user.home"), "data"));
    }

    @Test
    void aPathThatIsThereFromTheWorkingFolderOnlyIsFoundAndSaid() throws Exception {
        ConfigValues values = read(save("node.folder=src/main\nnode.trust=pom.xml", StandardCharsets.UTF_8), Map.of());
        ConfigReader reader = new ConfigReader(values);

        assertThat(reader.folder(Key.FOLDER)).isEqualTo(Path.of("src/main"));
        assertThat(reader.file(Key.TRUST)).isEqualTo(Path.of("pom.xml"));
        values.fault("stop");
        assertThatThrownBy(values::check)
                .hasMessageContaining("node.folder=src/main: found relative to the working folder")
                .hasMessageContaining("node.trust=pom.xml: found relative to the working folder");
    }

    @Test
    void otherSourcesNamePathsFromTheWorkingFolder() throws Exception {
        Path file = save("node.folder=here", StandardCharsets.UTF_8);

        assertThat(new ConfigReader(read(file, Map.of("NEMCON_NODE_FOLDER", "there"))).folder(Key.FOLDER))
                .isEqualTo(Path.of("there"));
        assertThat(new ConfigReader(new ConfigValues(KNOWN, file, Map.of(), List.of("node.folder=there")))
                        .folder(Key.FOLDER))
                .isEqualTo(Path.of("there"));
    }

    @Test
    void aBackslashThatBeginsNoCharactersNumberIsToldAsItStands() throws Exception {
        Path file = save("node.folder=C:\\users", StandardCharsets.UTF_8);

        assertThatThrownBy(() -> read(file, Map.of()).check())
                .hasMessageContaining("can't be read: \\u is not followed by four hexadecimal digits");
    }

    @Test
    void whatProbablyIsAMistakeIsSaidWithTheFaults() throws Exception {
        Path file = save("node.listen=a:1\nnode.listen=b:2\nnode.listn=c:3", StandardCharsets.UTF_8);
        Map<String, String> environment = Map.of(
                "NEMCON_NODE_FOLDR", "x",
                "NEMCON_JAVA_OPTS", "-Xmx1g",
                "NEMCON_CLASSPATH", "driver.jar",
                "NEMCON_TM_SERVICE_HOST", "10.0.0.1",
                "NEMCON_PORT_7650_TCP_ADDR", "10.0.0.1");

        assertThatThrownBy(() -> read(file, environment).check())
                .hasMessageContaining("unknown key 'node.listn' in " + file + "; did you mean 'node.listen'?")
                .hasMessageContaining("node.listen is in " + file + " more than once; the last value counts")
                .hasMessageContaining("NEMCON_NODE_FOLDR is unknown and ignored; did you mean 'NEMCON_NODE_FOLDER'?")
                .message()
                .doesNotContain("JAVA_OPTS", "CLASSPATH", "10.0.0.1", "SERVICE_HOST", "7650_TCP");
    }

    @Test
    void aSecretsFileHoldsItOnItsFirstLine() throws Exception {
        Path file = Files.write(
                folder.resolve("secret"), "\uFEFFcorrect horse \r\nold one\r\n".getBytes(StandardCharsets.UTF_16LE));

        assertThat(TextFile.secret(file)).isEqualTo("correct horse");
        assertThatThrownBy(() -> TextFile.secret(folder)).hasMessage("it is a folder");
    }

    @Test
    void aCommentIsNotTakenAsTheSecret() throws Exception {
        assertThat(secretIn("# the secret of the group\n####\n\n  correct horse\n"))
                .isEqualTo("correct horse");
        assertThatThrownBy(() -> secretIn("# put the secret here\n")).hasMessageContaining("it has only comments");
        assertThat(TextFile.secrets(Files.writeString(folder.resolve("logins"), "# ours\na:b\n\nc:d\n")))
                .containsExactly("a:b", "c:d");
    }

    @Test
    void aSecretMayBeginWithANumberSignUnlessAnotherLineCouldBeTheSecret() throws Exception {
        assertThat(secretIn("#kR7v2pQx\n")).isEqualTo("#kR7v2pQx");
        assertThat(secretIn("# generated\n#kR7v2pQx\n# do not share\n")).isEqualTo("#kR7v2pQx");
        assertThatThrownBy(() -> secretIn("#kR7v2pQx\ncorrect horse\n"))
                .hasMessageContaining("may be a comment or the secret")
                .hasMessageNotContainingAny("kR7v2pQx", "horse");
    }

    private String secretIn(String text) throws Exception {
        return TextFile.secret(Files.writeString(folder.resolve("secret"), text));
    }

    @Test
    void aNumberAloneIsMillisecondsOnTheCommandLine() {
        assertThat(DurationText.parseOrMillis("10000")).isEqualTo(DurationText.parseOrMillis("10s"));
        assertThat(DurationText.parse("5 min")).isEqualTo(DurationText.parse("5m"));
        assertThatThrownBy(() -> DurationText.parseOrMillis("soon")).hasMessageContaining("500ms or 7d");
    }
}
