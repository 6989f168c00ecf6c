package io.nemcon.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.credentials.CredentialsFile;
import io.nemcon.wire.handshake.TlsRehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that the commands write. Each test has a copy of one setup folder, and no node is started. */
class SetupFolderIT {

    @TempDir
    private static Path original;

    private static String printedByInit = "";

    @TempDir
    private Path home;

    private Operator operator;

    @BeforeAll
    static void init() {
        printedByInit = new Operator(original).expect(0, "init", "--nodes", "tm1");
    }

    @BeforeEach
    void copy() throws IOException {
        operator = new Operator(home);
        try (Stream<Path> all = Files.walk(original)) {
            for (Path path : all.skip(1).toList()) {
                Files.copy(path, home.resolve(original.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private Path file(String path) {
        return operator.setup().resolve(path);
    }

    private NodeConfig node(String name) throws Exception {
        return NodeConfig.read(file("nodes/" + name + "/node.properties"), Map.of(), List.of());
    }

    @Test
    void onlyTheOwnerCanReadWhatIsWrittenAndNoSecretIsPrinted() throws Exception {
        String printed = printedByInit
                + operator.expect(0, "credential", "add", "anna", "--role", "operator")
                + operator.expect(0, "certificate", "renew");

        try (Stream<Path> all = Files.walk(operator.setup())) {
            assertThat(all)
                    .allSatisfy(path -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                            .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------"));
        }
        assertThat(printed)
                .contains("nemcon group found --context nemcon", "nemcon.group=tm1:7650")
                .doesNotContainPattern("[\\w+]{40}|PRIVATE KEY");
        String authorityKey = Files.readString(file("authority/ca.key"));
        assertThat(operator.files().values()).containsOnlyOnce(authorityKey);
        String nodesSecret = Files.readString(file("nodes/tm1/group.secret")).strip();
        assertThat(operator.files().values())
                .filteredOn(text -> text.contains(nodesSecret))
                .hasSize(1);
    }

    @Test
    void aNewCredentialIsExplainedForEachKindOfClientAndSparesTheOperatorsContext() {
        assertThat(operator.expect(0, "credential", "add", "agent", "--role", "application"))
                .contains("nemcon.secret-file=agent.secret")
                .contains("group.nodes=tm1:7650", "security.trust=ca.pem", "security.secretFile=agent.secret");
        assertThat(operator.expect(0, "credential", "add", "prometheus", "--role", "reader"))
                .contains("context set nemcon-prometheus --nodes", "password_file", "http.credentialsFile");
        assertThat(operator.expect(0, "credential", "add", "anna.b@ops", "--role", "operator"))
                .contains("context set nemcon-anna-b-ops --nodes");
    }

    @Test
    void renewalGivesANewKeyForTheSameHostAndKeepsTheOldFiles() throws Exception {
        String key = Files.readString(file("nodes/tm1/node.key"));
        String certificate = Files.readString(file("nodes/tm1/node.pem"));

        operator.expect(0, "certificate", "renew", "--days", "90");

        assertThat(file("replaced/1/nodes/tm1/node.key")).hasContent(key);
        assertThat(file("replaced/1/nodes/tm1/node.pem")).hasContent(certificate);
        String newKey = Files.readString(file("nodes/tm1/node.key"));
        assertThat(newKey).isNotEqualTo(key);
        X509Certificate renewed = KeyAndCertificate.parse(newKey, Files.readString(file("nodes/tm1/node.pem")))
                .certificate();
        assertThat(Duration.between(
                        renewed.getNotBefore().toInstant(),
                        renewed.getNotAfter().toInstant()))
                .isEqualTo(Duration.ofDays(90));
        assertThat(TlsRehearsal.faultOf(node("tm1").security(), "tm1")).isEmpty();
        assertThat(TlsRehearsal.faultOf(node("tm1").security(), "tm2")).contains("would refuse the certificate");
    }

    @Test
    void anotherAuthorityIsUsedOnlyWhenTheNodesTrustItAndOnlyForAsLongAsItIsValid() throws Exception {
        KeyAndCertificate next =
                Keytool.ofThisRuntime().generate("CN=next", 100, List.of("BasicConstraints=ca:true"), null);
        String oldKey = Files.readString(file("authority/ca.key"));
        Files.writeString(file("authority/ca.pem"), next.certificatePem());
        assertThat(operator.expect(1, "certificate", "renew")).contains("does not contain the certificate");

        Files.writeString(file("nodes/tm1/ca.pem"), next.certificatePem(), StandardOpenOption.APPEND);
        assertThat(operator.expect(1, "certificate", "renew")).contains("would outlast it; use --days 99");
        assertThat(operator.expect(1, "certificate", "renew", "--days", "99")).contains("is not the key of");
        Files.writeString(file("authority/ca.key"), oldKey.substring(0, oldKey.length() / 2));
        assertThat(operator.expect(1, "certificate", "renew")).contains("is not as 'nemcon init' wrote it");
        assertThat(file("replaced")).doesNotExist();

        Files.writeString(file("authority/ca.key"), next.keyPem());
        operator.expect(0, "certificate", "renew", "--days", "99");
        Files.writeString(file("nodes/tm1/ca.pem"), next.certificatePem());
        assertThat(TlsRehearsal.faultOf(node("tm1").security(), "tm1")).isEmpty();
    }

    @Test
    void aFurtherNodeJoinsWithTheGroupsSecretAndGetsLaterCredentials() throws Exception {
        operator.expect(0, "certificate", "issue", "tm4");
        operator.expect(0, "credential", "add", "anna", "--role", "reader");

        NodeConfig added = node("tm4");
        assertThat(added.joins()).isTrue();
        assertThat(added.voters()).containsExactly(new WireEndpoint("tm1", 7650));
        assertThat(added.security().secret()).isEqualTo(node("tm1").security().secret());
        assertThat(TlsRehearsal.faultOf(added.security(), "tm4")).isEmpty();
        assertThat(file("nodes/tm4/credentials.properties")).content().contains("anna.role=reader");
        assertThat(operator.expect(1, "certificate", "issue", "TM4")).contains("has a folder already");

        Files.writeString(file("nodes/tm4/credentials.properties"), "# all revoked\n");
        assertThat(operator.expect(1, "credential", "add", "ben", "--role", "reader"))
                .contains("have different credentials");
    }

    @Test
    void theManualsCommandsAddCredentialsAndKeepWhatWasWrittenByHand() throws Exception {
        Path credentials = file("nodes/tm1/credentials.properties");
        Files.writeString(credentials, "# ask Anna\napp.locks=zürich/*", StandardOpenOption.APPEND);
        String before = Files.readString(credentials);
        List<MatchResult> commands = Pattern.compile("(?m)^nemcon (credential add .*)$")
                .matcher(Files.readString(Path.of("../../docs/operations/security.md")))
                .results()
                .toList();

        commands.forEach(one -> operator.expect(0, one.group(1).replace("'", "").split(" ")));

        assertThat(credentials).content().startsWith(before);
        List<String> described = new ArrayList<>();
        for (CredentialsFile.Entry entry : CredentialsFile.read(credentials)) {
            String name = entry.credential().name();
            described.add(name + " " + entry.credential().role() + " "
                    + entry.credential().locks());
            assertThat(file("clients/" + name + "/" + name + ".secret"))
                    .hasContent(entry.secrets().get(0));
        }
        assertThat(described)
                .containsExactly(
                        "anna operator *",
                        "app application zürich/*",
                        "operator operator *",
                        "prometheus reader *",
                        "shop application shop/*");
    }

    @Test
    void aRefusedCredentialChangesNothing() throws Exception {
        Files.writeString(Files.createDirectory(file("clients/revoked")).resolve("revoked.secret"), "an old secret");
        Map<String, String> before = operator.files();

        assertThat(operator.expect(1, "credential", "add", "app", "--role", "operator"))
                .contains("the credential app exists already");
        assertThat(operator.expect(1, "credential", "add", "revoked", "--role", "reader"))
                .contains("revoked.secret exists already");
        assertThat(operator.expect(2, "credential", "add", "anna", "--role", "reader", "--locks", "a"))
                .contains("apply only to the role application");

        assertThat(operator.files()).isEqualTo(before);
    }
}
