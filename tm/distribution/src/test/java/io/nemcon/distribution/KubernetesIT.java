package io.nemcon.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.server.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubernetesIT {

    private static final Pattern VARIABLE = Pattern.compile("- name: (NEMCON_\\w+)\n +value: (.+)\n");

    @TempDir
    private Path keys;

    /** Reads the variables as the kubelet sets them in the second pod, with the mounted files in a folder. */
    @Test
    void aNodeTakesTheVariablesOfTheStatefulSet() throws Exception {
        for (String file : List.of("node.pem", "node.key", "ca.pem", "group.secret")) {
            Files.writeString(keys.resolve(file), "secret of the group\n");
        }
        Map<String, String> variables = VARIABLE.matcher(Files.readString(Path.of("src/deploy/kubernetes/nemcon.yaml")))
                .results()
                .collect(Collectors.toMap(
                        (MatchResult one) -> one.group(1),
                        one -> one.group(2)
                                .replace("$(POD)", "nemcon-1")
                                .replace("$(SERVICE_DOMAIN)", "nemcon")
                                .replace("/etc/nemcon", keys.toString())));

        assertThat(variables).hasSize(14).containsEntry("NEMCON_JAVA_OPTS", "-XX:MaxRAMPercentage=50");
        assertThat(NodeConfig.read(null, variables, List.of()).described())
                .contains("node.address=nemcon-1.nemcon:7650", "node.listen=0.0.0.0:7650");
    }

    @Test
    void theNodesAreSpreadOverZonesAndStillStartInAClusterWithoutAny() throws Exception {
        assertThat(Files.readString(Path.of("src/deploy/kubernetes/nemcon.yaml")))
                .containsSubsequence(
                        "topologySpreadConstraints:",
                        "topologyKey: topology.kubernetes.io/zone",
                        "maxSkew: 1",
                        "whenUnsatisfiable: ScheduleAnyway",
                        "app: nemcon",
                        "containers:");
    }

    /** The log of an existing group has the short addresses, and its ConfigMap does not name the domain. */
    @Test
    void theAddressesOfAnEarlierSetupStayTheSame() throws Exception {
        assertThat(Files.readString(Path.of("src/deploy/kubernetes/nemcon.yaml")))
                .containsSubsequence("name: nemcon-defaults\n", "  SERVICE_DOMAIN: nemcon\n", "---")
                .containsPattern("configMapRef:\n +name: nemcon-defaults\n +- configMapRef:.*\n +name: nemcon\n");
    }

    @Test
    void onlyEvictionsStopNodesAndTheBudgetAllowsOneAtATime() throws Exception {
        assertThat(Files.readString(Path.of("src/deploy/kubernetes/nemcon.yaml")))
                .containsPattern("updateStrategy:\n( +#.*\n)* +type: OnDelete\n")
                .containsPattern("kind: PodDisruptionBudget\nmetadata:\n  name: nemcon\nspec:\n  maxUnavailable: 1\n");
    }

    @Test
    void theScriptEvictsEachNodeWhenTheBudgetAllowsIt() throws Exception {
        assertThat(restartNodes("[ $(($(wc -l <calls) % 2)) = 0 ]")).isZero();

        assertThat(evictions()).containsExactly("nemcon-2", "nemcon-2", "nemcon-1", "nemcon-1", "nemcon-0", "nemcon-0");
    }

    @Test
    void theScriptFailsIfTheLastNodeDoesNotComeBack() throws Exception {
        assertThat(restartNodes("[ $(wc -l <calls) -le 3 ]")).isOne();

        assertThat(evictions()).containsExactly("nemcon-2", "nemcon-1", "nemcon-0");
    }

    @Test
    void theScriptGoesNoFurtherWhileANodeIsDown() throws Exception {
        assertThat(restartNodes("false")).isOne();

        assertThat(evictions()).containsOnly("nemcon-2");
    }

    /** Runs the script with a stand-in for kubectl, which accepts an eviction if this shell condition holds. */
    private int restartNodes(String allowed) throws Exception {
        String standIns =
                "sleep() { :; }; kubectl() { [ \"$1\" != get ] || return 0; cat >/dev/null; echo \"$*\" >>calls; "
                        + allowed + "; }; . \"$0\"";
        String script = Path.of("src/deploy/kubernetes/restart-nodes.sh")
                .toAbsolutePath()
                .toString();
        return new ProcessBuilder("sh", "-c", standIns, script, "shop")
                .directory(keys.toFile())
                .redirectErrorStream(true)
                .redirectOutput(keys.resolve("output").toFile())
                .start()
                .waitFor();
    }

    private List<String> evictions() throws Exception {
        return Files.readAllLines(keys.resolve("calls")).stream()
                .filter(call -> !call.contains("?dryRun=All"))
                .map(call -> call.replaceFirst("^create --raw /api/v1/namespaces/shop/pods/(.*)/eviction -f -$", "$1"))
                .toList();
    }
}
