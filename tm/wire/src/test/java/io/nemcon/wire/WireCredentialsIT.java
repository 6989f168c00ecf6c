package io.nemcon.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.net.Certificates;
import io.nemcon.wire.net.Eventually;
import io.nemcon.wire.net.RecordingService;
import io.nemcon.wire.net.Wires;
import io.nemcon.wire.server.Credentials;
import io.nemcon.wire.server.WireServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Named credentials that are added, changed and revoked while a server runs. */
class WireCredentialsIT {

    private static final String OWN = "the nodes' own secret";

    @TempDir
    Path folder;

    @AutoClose
    private final Wires wires = new Wires();

    private final RecordingService service = RecordingService.echo();

    private Path credentials(String... lines) throws IOException {
        return Files.write(folder.resolve("credentials.properties"), List.of(lines));
    }

    private WireSecurity ofNode(String... lines) throws IOException {
        return withSecret(OWN).withFiles(null, credentials(lines));
    }

    private static WireSecurity withSecret(String secret) {
        return new WireSecurity(null, null, null, false, secret);
    }

    private String refusalOf(WireConnection connection) {
        Eventually.until(connection::lastFailure, connection::isRefused);
        return connection.lastFailure();
    }

    @Test
    void aClientIsKnownByItsSecretAndLosesItsConnectionWhenThatIsRevoked() throws Exception {
        WireServer server = wires.server(
                ofNode(
                        "shop.role=application",
                        "shop.secret=first secret",
                        "anna.role=operator",
                        "anna.secret=second secret"),
                service);
        WireConnection shop = wires.up(wires.connection(server.port(), withSecret("first secret")));
        WirePeer ofShop = service.onlyPeer();
        wires.up(wires.connection(server.port(), withSecret("second secret")));
        Eventually.until("both are connected", () -> service.opened.size() == 2);
        WirePeer ofAnna = service.onlyPeer();
        assertThat(ofShop.credential().name()).isEqualTo("shop");
        assertThat(ofAnna.credential().role()).isEqualTo(AccessRole.OPERATOR);

        credentials("anna.role=reader", "anna.secret=second secret");

        assertThat(refusalOf(shop)).contains("it is wrong, or has been revoked");
        assertThat(ofShop.isRevoked()).isTrue();
        Eventually.until("Anna has connected again", () -> service.opened.size() == 3);
        assertThat(service.opened.get(2).credential().role()).isEqualTo(AccessRole.READER);
        assertThat(ofAnna.isOpen()).isFalse();
    }

    @Test
    void aClientConnectsAgainWithTheNewSecretInItsFileAndFallsBackWhileTheNodeDoesNotKnowIt() throws Exception {
        WireServer server = wires.server(ofNode("shop.role=application", "shop.secret=first secret"), service);
        Path file = Files.writeString(folder.resolve("shop.secret"), "second secret\n");
        WireConnection shop = wires.up(
                wires.connection(server.port(), withSecret("first secret").withFiles(file, null)));
        WirePeer withFirst = service.onlyPeer();

        credentials("shop.role=application", "shop.secret=second secret");

        Eventually.until("it has connected again", () -> service.opened.size() == 2 && shop.isUp());
        assertThat(withFirst.isOpen()).isFalse();
        assertThat(Wires.answer(Wires.call(shop, "again"))).isEqualTo("again");
    }

    @Test
    void applicationsThatHaveUsedUpTheConnectionsDoNotKeepANodeOut() throws Exception {
        WireSecurity security = ofNode("shop.role=application", "shop.secret=first secret");
        WireServer server =
                wires.server(Wires.config(0, "", security, WireLimits.defaults().withConnectionsMax(1)), service);
        wires.up(wires.connection(server.port(), withSecret("first secret")));

        WireConnection second = wires.connection(server.port(), withSecret("first secret"));
        Eventually.until("the limit is reached", () -> second.lastFailure().contains("connectionsMax of 1"));
        wires.up(wires.connection(server.port(), withSecret(OWN)));
    }

    @Test
    void aFileWithAFaultRevokesNothingAndALaterGoodOneCounts() throws Exception {
        WireServer server = wires.server(ofNode("shop.role=application", "shop.secret=first secret"), service);
        WireConnection shop = wires.up(wires.connection(server.port(), withSecret("first secret")));

        credentials("shop.role=applic");
        Eventually.until("the fault is noticed", server.credentials()::isReloadFailing);
        credentials("shop.role=application", "shop.secret=first secret", "new.role=reader", "new.secret=second secret");

        wires.up(wires.connection(server.port(), withSecret("second secret")));
        assertThat(shop.lastFailure()).isEmpty();
        assertThat(service.closed).isEmpty();
        assertThat(server.credentials().isReloadFailing()).isFalse();
    }

    @Test
    void aClientWithoutASecretIsKnownByTheSubjectOfItsCertificate() throws Exception {
        Certificates node = Certificates.make(folder, "node", "ip:127.0.0.1");
        Certificates anna = Certificates.make(folder, "anna", "dns:anna.example");
        Path trust = Files.writeString(
                folder.resolve("trust.pem"),
                Files.readString(node.certificate()) + Files.readString(anna.certificate()));
        Path file = credentials("anna.role=operator", "anna.certificate=cn=Anna");
        WireServer server = wires.server(
                new WireSecurity(node.certificate(), node.privateKey(), trust, false, OWN, null, file), service);

        WireConnection ofAnna = wires.up(wires.connection(
                server.port(), new WireSecurity(anna.certificate(), anna.privateKey(), trust, false, null)));
        assertThat(service.onlyPeer().credential().name()).isEqualTo("anna");
        assertThat(refusalOf(wires.connection(
                        server.port(), new WireSecurity(node.certificate(), node.privateKey(), trust, false, null))))
                .contains("no credential of this node has the subject of its certificate, CN=node");
        assertThat(refusalOf(wires.connection(server.port(), new WireSecurity(null, null, trust, false, null))))
                .contains("has no shared secret");
        assertThatThrownBy(() -> Credentials.readForNode(
                        new WireSecurity(node.certificate(), node.privateKey(), trust, true, null, null, file)))
                .hasMessageContaining("add nodes.role=node and nodes.certificate=CN=node");

        credentials("# nobody");
        assertThat(refusalOf(ofAnna)).contains("CN=anna");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.role=admin;a.secret=topsecret1                                     | a.role must be node, operator, application or reader
            ` `                                                                  | it is empty
            a.role=reader                                                        | a needs a.secret or a.certificate
            a.role=reader;a.secret=short                                         | a.secret must have at least 8 characters
            a.role=reader;a.secret="topsecret1"                                  | has quotes around its value
            a.role=reader;a.secret=topsecret1 # of Anna                          | or a comment after it
            a.role=reader;a.secret=;topsecret1                                   | a key does not have the form NAME.FIELD
            a.role=reader;a.secret=topsecret1;a.secret=topsecret2                | a.secret occurs more than once
            a.role=reader;a.secret=topsecret1;a.locks=x                          | apply only to the role application
            a.role=application;a.secret=topsecret1;a.resource=x                  | the key a.resource is unknown
            a.role=application;a.secret=topsecret1;a.locks=*/x                   | has a * that is not its last character
            a.role=reader;a.secret=topsecret1;b.role=node;b.secret=topsecret1    | a and b have the same secret
            a.role=reader;a.secret=the nodes' own secret                         | a has this node's own secret
            a.role=reader;a.certificate=anna.pem                                 | must be the subject of a certificate
            a.role=reader;a.certificate=CN=anna                                  | credentials with certificates need security.trust
            """)
    void aFaultOfTheFileIsExplainedWithoutItsSecrets(String lines, String message) throws Exception {
        WireSecurity security = ofNode(lines.split(";"));

        assertThatThrownBy(() -> Credentials.readForNode(security))
                .hasMessageContaining(message)
                .hasMessageNotContaining("topsecret");
    }

    @Test
    void theAuditNameBeginsWithTheCredentialWhateverNameIsGiven() throws Exception {
        Credential ops = Credentials.read(ofNode("ops.role=operator", "ops.secret=topsecret1"))
                .named()
                .get(0);

        assertThat(ops.auditName("ops")).isEqualTo("ops");
        assertThat(ops.auditName("anna")).isEqualTo("ops (anna)");
        assertThat(ops.auditName("x".repeat(100))).startsWith("ops (x").hasSize(100);
        assertThat(Credential.SHARED.auditName("anna")).isEqualTo("anna");
    }
}
