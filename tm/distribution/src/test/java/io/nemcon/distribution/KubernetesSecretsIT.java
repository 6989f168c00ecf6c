package io.nemcon.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.cli.MainCommand;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.config.TextFile;
import io.nemcon.wire.handshake.TlsRehearsal;
import io.nemcon.wire.server.Credentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The objects of {@code nemcon init --kubernetes} fit the manifest. The test mounts them as the kubelet would. */
class KubernetesSecretsIT {

    private static final Path MANIFEST = Path.of("src/deploy/kubernetes/nemcon.yaml");
    private static final Pattern VARIABLE = Pattern.compile("- name: (NEMCON_\\w+)\n +value: (.+)\n");
    private static final Pattern DATA = Pattern.compile("(?m)^  (\\S+): \"(.*)\"$");

    @TempDir
    private Path setup;

    @TempDir
    private Path volumes;

    @Test
    void thePodsAcceptEachOtherAndTheClientsAlsoAfterLaterCommands() throws Exception {
        assertThat(MANIFEST)
                .content()
                .contains("secretName: nemcon\n")
                .containsPattern("configMapRef:.*\n +name: nemcon\n +optional: true\n");

        run("init --kubernetes --name shop");

        NodeConfig first = pod("nemcon-0");
        assertThat(first.group()).isEqualTo("shop");
        assertThat(first.described()).contains("group.founding=manual");
        assertThat(credentialOf(first, "app").role()).hasToString("application");
        assertThat(credentialOf(first, "operator").role()).hasToString("operator");
        assertThat(TextFile.properties(
                        mount("secret-app.yaml", "nemcon-app").resolve("application.properties"), key -> {}))
                .containsEntry("nemcon.secret-file", "/etc/nemcon/app.secret")
                .containsEntry("nemcon.trust", "/etc/nemcon/ca.pem")
                .containsEntry("nemcon.group", "nemcon-0.nemcon:7650,nemcon-1.nemcon:7650,nemcon-2.nemcon:7650");
        assertThat(first.address()).hasToString("nemcon-0.nemcon:7650");

        run("credential add prometheus --role reader");
        assertThat(credentialOf(pod("nemcon-0"), "prometheus").role()).hasToString("reader");

        run("certificate renew");
        for (String name : List.of("nemcon-0", "nemcon-1", "nemcon-2")) {
            NodeConfig pod = pod(name);
            assertThat(TlsRehearsal.faultOf(pod.security(), pod.address().host()))
                    .isEmpty();
            assertThat(Files.readString(pod.security().certificate()))
                    .isNotEqualTo(Files.readString(first.security().certificate()));
        }
    }

    @Test
    void withANamespaceTheNodesHaveAddressesThatResolveInEveryNamespace() throws Exception {
        run("init --kubernetes --namespace infra");
        run("certificate renew");

        NodeConfig pod = pod("nemcon-1");
        assertThat(pod.address()).hasToString("nemcon-1.nemcon.infra.svc:7650");
        for (String host : List.of(pod.address().host(), "nemcon-1.nemcon")) {
            assertThat(TlsRehearsal.faultOf(pod.security(), host)).isEmpty();
        }
        assertThat(TextFile.properties(
                        mount("secret-app.yaml", "nemcon-app").resolve("application.properties"), key -> {}))
                .containsEntry(
                        "nemcon.group",
                        pod.voters().stream().map(Object::toString).collect(Collectors.joining(",")));
        assertThat(setup.resolve("kubernetes/secret.yaml")).content().contains("\n  namespace: \"infra\"\ndata:");
        assertThat(setup.resolve("kubernetes/secret-app.yaml")).content().doesNotContain("namespace:");
    }

    private void run(String command) {
        assertThat(new CommandLine(new MainCommand()).execute((command + " --folder " + setup).split(" ")))
                .isZero();
    }

    private Credential credentialOf(NodeConfig node, String client) throws Exception {
        Path secret = mount("secret-" + client + ".yaml", "nemcon-" + client).resolve(client + ".secret");
        return Credentials.readForNode(node.security()).withPassword(TextFile.secret(secret));
    }

    private NodeConfig pod(String name) throws Exception {
        Path keys = mount("secret.yaml", "nemcon");
        Map<String, String> variables = new HashMap<>(data("configmap.yaml", "ConfigMap", "nemcon"));
        variables.putAll(entries(VARIABLE, MANIFEST));
        String domain = variables.get("SERVICE_DOMAIN");
        variables.replaceAll((key, value) -> value.replace("$(POD)", name)
                .replace("$(SERVICE_DOMAIN)", domain)
                .replace("/etc/nemcon", keys.toString()));
        return NodeConfig.read(null, variables, List.of());
    }

    private Path mount(String file, String name) throws Exception {
        Path volume = Files.createTempDirectory(volumes, name);
        for (Map.Entry<String, String> entry : data(file, "Secret", name).entrySet()) {
            Files.write(volume.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
        }
        return volume;
    }

    private Map<String, String> data(String file, String kind, String name) throws Exception {
        Path object = setup.resolve("kubernetes").resolve(file);
        assertThat(object)
                .content()
                .startsWith("apiVersion: v1\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n");
        Map<String, String> data = entries(DATA, object);
        data.remove("namespace"); // of the metadata
        return data;
    }

    private static Map<String, String> entries(Pattern entry, Path file) throws Exception {
        return entry.matcher(Files.readString(file))
                .results()
                .collect(Collectors.toMap(one -> one.group(1), one -> one.group(2)));
    }
}
