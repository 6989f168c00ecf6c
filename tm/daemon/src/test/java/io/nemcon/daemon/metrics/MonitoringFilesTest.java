package io.nemcon.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.nemcon.admin.HealthReport;
import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.UndoUse;
import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.core.id.ResourceName;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.node.health.OutboxRules;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.health.Severity;
import io.nemcon.protocols.discovery.DiscoveryPorts;
import io.nemcon.protocols.zookeeper.ZooKeeperPort;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.handshake.CertificateWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Whatever alerts, dashboard and page name is there: each metric with its labels, each alert with its advice. */
class MonitoringFilesTest {

    private static final Path DOCS = Path.of("../../docs");
    private static final Path APPLICATIONS =
            Path.of("../../xa-adapters/spring-boot-starter/src/main/java/io/nemcon/spring/boot"
                    + "/observe/TransactionMeters.java");

    private static final Pattern SAMPLE = Pattern.compile("(?m)^([a-z]\\w*)(?:\\{(.*)\\})? ");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");
    private static final Pattern NAMED = Pattern.compile("`(nemcon_\\w+)");
    private static final Pattern ADVICE = Pattern.compile("(?m)^\\| `(Nemcon\\w+)` +\\| (\\S.*)$");

    /** Meters of applications have their names and tags in quotes. */
    private static final Pattern OF_APPLICATION = Pattern.compile("\"((?:[a-z]+\\.)*[a-z]+)\"");

    /** Labels that Prometheus adds. */
    private static final Set<String> ADDED = Set.of("job", "instance");

    /** Each metric with the labels that it has somewhere. */
    private static final Map<String, Set<String>> METRICS = new HashMap<>();

    @BeforeAll
    static void readAllMetrics() throws Exception {
        NodeMeters node = new NodeMeters("orders");
        node.opened(new FixedReadings());
        node.answered("decide", "ok", 1_000_000);
        Problem ofDatabase = new Problem(Rule.NO_AGENT, "stock", "stock", "", "", 0, "", "");
        node.measureProblems(() -> new HealthReport(List.of(ofDatabase), Map.of()));
        Path keys = Path.of("../wire/src/test/resources/keys");
        node.measure(new CertificateWatch(
                List.of(new CertificateWatch.Source(keys.resolve("ec-sec1.crt"), keys.resolve("ec-sec1.key"), null))));
        node.version("test");
        node.measureCredentials(() -> false);
        addOtherProtocols(node);
        HttpRoute page = node.route();
        System.gc(); // the first collection adds its meters, on another thread
        while (!Stream.of("jvm_gc_pause", "stock").allMatch(Pages.read(page)::contains)) {
            Thread.onSpinWait();
        }
        addMetrics(page);
        OutboxHealth outbox = new OutboxHealth("orders", true, 0, 0, 0, 0, "");
        addMetrics(new AgentMeters(
                        () -> List.of(new VitalSigns(
                                new ResourceName("stock"),
                                true,
                                true,
                                true,
                                5,
                                1,
                                0,
                                VitalSigns.NEVER,
                                VitalSigns.NEVER,
                                new PreparedUse(1, 100),
                                List.of(),
                                new UndoUse(0, 0, 0, ""))),
                        () -> List.of(outbox))
                .route());
        METRICS.put("up", Set.of());
        addApplications();
    }

    /** Neither the node nor its ports are started. */
    private static void addOtherProtocols(NodeMeters meters) throws Exception {
        NodeConfig config = NodeConfig.read(
                null,
                Map.of(),
                List.of(
                        "data.folder=target/unused",
                        "zookeeper.listen=127.0.0.1:1",
                        "eureka.listen=127.0.0.1:2",
                        "consul.listen=127.0.0.1:3"));
        try (TmServer server = new TmServer(config, "test");
                ZooKeeperPort port = new ZooKeeperPort(config.zooKeeper(), null, server);
                DiscoveryPorts discovery = new DiscoveryPorts(config)) {
            meters.measure(server.tree(), port);
            meters.measure(server.ledgerNode().budget());
            meters.measure(discovery);
        }
    }

    private static void addMetrics(HttpRoute page) throws Exception {
        for (MatchResult sample : SAMPLE.matcher(Pages.read(page)).results().toList()) {
            Set<String> labels = METRICS.computeIfAbsent(sample.group(1), first -> new HashSet<>());
            if (sample.group(2) != null) {
                LABEL.matcher(sample.group(2)).results().forEach(label -> labels.add(label.group(1)));
            }
        }
    }

    private static void addApplications() throws IOException {
        Set<String> words = OF_APPLICATION
                .matcher(Files.readString(APPLICATIONS))
                .results()
                .map(word -> word.group(1))
                .collect(Collectors.toSet());
        assertThat(words).contains("transactions.active", "branches.prepare", "outcome");
        for (String word : words) {
            String name = "nemcon_" + word.replace('.', '_');
            for (String of : List.of("", "_total", "_seconds_count", "_seconds_sum", "_seconds_bucket")) {
                METRICS.computeIfAbsent(name + of, first -> new HashSet<>()).addAll(words);
            }
        }
    }

    private static List<Map<String, Object>> alerts() throws IOException {
        Map<String, List<Map<String, Object>>> file =
                new Yaml().load(Files.readString(DOCS.resolve("monitoring/alerts.yaml")));
        List<Map<String, Object>> alerts = new ArrayList<>();
        for (Map<String, Object> group : file.getOrDefault("groups", List.of())) {
            assertThat(group).containsOnlyKeys("name", "rules");
            ((List<?>) group.get("rules")).forEach(rule -> alerts.add(asMap(rule)));
        }
        assertThat(alerts).hasSizeGreaterThan(15);
        return alerts;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> asMap(Object node) {
        return (Map<String, Object>) node;
    }

    @Test
    void everyAlertIsARuleThatPrometheusTakes() throws Exception {
        for (Map<String, Object> alert : alerts()) {
            assertThat(alert).containsKeys("alert", "expr", "labels", "annotations");
            assertThat(List.of("alert", "expr", "for", "labels", "annotations")).containsAll(alert.keySet());
            assertThat(String.valueOf(alert.getOrDefault("for", "1m"))).matches("\\d+[smh]");
            assertThat(asMap(alert.get("labels")).get("severity")).isIn("critical", "warning");
            assertThat(asMap(alert.get("annotations"))).containsOnlyKeys("summary");
            requireMetrics(String.valueOf(alert.get("expr")));
        }
    }

    /** Whatever the query selects is a metric that has these labels. */
    private static void requireMetrics(String query) {
        for (PromQuery.Selected selected : PromQuery.selectedBy(query)) {
            assertThat(METRICS.containsKey(selected.metric()))
                    .as(selected.metric() + " in " + query)
                    .isTrue();
            assertThat(Stream.concat(METRICS.get(selected.metric()).stream(), ADDED.stream()))
                    .as(selected.metric() + " in " + query)
                    .containsAll(selected.labels());
        }
    }

    @Test
    void thePageSaysWhatToDoForEachAlert() throws Exception {
        List<String> advised = ADVICE.matcher(Files.readString(DOCS.resolve("operations/monitoring.md")))
                .results()
                .map(row -> row.group(1))
                .toList();

        assertThat(advised)
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(alerts().stream()
                        .map(alert -> String.valueOf(alert.get("alert")))
                        .toList());
    }

    @Test
    void thePageListsTheRulesInTheOrderOfTheirRankAndEachSeverityHasItsAlert() throws Exception {
        List<String> listed = Pattern.compile("(?m)^\\| `([a-z_]+)` +\\| (critical|warning) ")
                .matcher(Files.readString(DOCS.resolve("operations/monitoring.md")))
                .results()
                .map(row -> (row.group(1) + " " + row.group(2)).toUpperCase(Locale.ROOT))
                .toList();
        assertThat(listed)
                .isEqualTo(Stream.of(Rule.values())
                        .map(rule -> rule + " " + rule.severity())
                        .toList());

        assertThat(alerts())
                .filteredOn(alert -> String.valueOf(alert.get("expr")).contains("nemcon_problems"))
                .hasSameSizeAs(Severity.values())
                .allSatisfy(alert -> assertThat(String.valueOf(alert.get("expr")))
                        .contains("severity=\"" + asMap(alert.get("labels")).get("severity") + "\""));
    }

    @Test
    void theAlertsForProblemsNameTheDatabase() throws Exception {
        assertThat(alerts())
                .filteredOn(alert -> String.valueOf(alert.get("expr")).contains("nemcon_problems"))
                .isNotEmpty()
                .allSatisfy(alert -> {
                    assertThat(String.valueOf(alert.get("expr"))).contains("resource) (nemcon_resource_problems{");
                    assertThat(String.valueOf(alert.get("annotations"))).contains("$labels.resource");
                });
    }

    /** A restore gives the group a new name, so all series of its nodes end, and new ones begin. */
    @Test
    void anAlertThatLooksFarBackAtNodesAlsoLooksAtTheirPresentSeries() throws Exception {
        Pattern farBack = Pattern.compile("(nemcon_(?:raft|disk)_\\w+)\\[(?:15m|1h)]");

        assertThat(alerts())
                .extracting(alert -> String.valueOf(alert.get("expr")))
                .filteredOn(expression -> farBack.matcher(expression).find())
                .isNotEmpty()
                .allSatisfy(expression ->
                        assertThat(expression).containsPattern(" and (on \\([a-z, ]+\\) )?nemcon_(raft|disk)_"));
    }

    @Test
    void aCriticalAlertNeedsNoLivingNode() throws Exception {
        assertThat(alerts())
                .filteredOn(
                        alert -> "critical".equals(asMap(alert.get("labels")).get("severity")))
                .flatExtracting(alert -> PromQuery.selectedBy(String.valueOf(alert.get("expr"))))
                .extracting(PromQuery.Selected::metric)
                .contains("up");
    }

    @Test
    void anAlertOnTheMetricsOfOneProcessHasTheSeverityAndThresholdOfARule() throws Exception {
        Map<String, String> expressions = new HashMap<>();
        for (Map<String, Object> alert : alerts()) {
            String expression = String.valueOf(alert.get("expr"));
            Map<String, Object> labels = asMap(alert.get("labels"));
            if (!labels.containsKey("rule")) {
                assertThat(expression)
                        .as("an alert without a rule watches a trend, or Prometheus itself")
                        .containsPattern("nemcon_problems|\\[\\d+[mh]]|^up\\{|jvm_");
                continue;
            }
            Rule rule = Rule.valueOf(String.valueOf(labels.get("rule")).toUpperCase(Locale.ROOT));
            assertThat(labels.get("severity"))
                    .as(expression)
                    .isEqualTo(rule.severity().name().toLowerCase(Locale.ROOT));
            expressions.put(rule.name(), expression);
        }
        assertThat(expressions.get(Rule.OUTBOX_BEHIND.name())).endsWith("> " + OutboxRules.MESSAGE_AGE_MAX_MS / 1_000);
    }

    @Test
    void everyMetricOfThePageIsThere() throws Exception {
        Set<String> missing = new TreeSet<>();
        for (String page : List.of("operations/monitoring.md", "guides/spring-boot.md")) {
            NAMED.matcher(Files.readString(DOCS.resolve(page)))
                    .results()
                    .map(named -> named.group(1))
                    .filter(name -> !METRICS.containsKey(name) && !METRICS.containsKey(name + "_count"))
                    .forEach(missing::add);
        }

        assertThat(missing).isEmpty();
    }

    @Test
    void theDashboardShowsMetricsThatAreThereFromAnyDataSource() throws Exception {
        int queries = 0;
        try (JsonParser json = new JsonFactory()
                .createParser(DOCS.resolve("monitoring/dashboard.json").toFile())) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token != JsonToken.FIELD_NAME) {
                    continue;
                }
                String field = json.currentName();
                assertThat(field).as("an id of one Grafana").isNotEqualTo("id");
                json.nextToken();
                if (field.equals("uid")) {
                    assertThat(json.getText()).isEqualTo("${datasource}");
                } else if (field.equals("expr")) {
                    queries++;
                    requireMetrics(json.getText().replace("$__rate_interval", "1m"));
                }
            }
        }

        assertThat(queries).isGreaterThan(30);
    }

    @Test
    void malformedQueriesAreSeen() {
        assertThat(PromQuery.selectedBy("max by (group) (rate(a_total{b=\"c\"}[5m])) > 0 or d"))
                .containsExactly(new PromQuery.Selected("a_total", Set.of("b")), new PromQuery.Selected("d", Set.of()));
        for (String wrong : List.of(
                "rate(a_total) > 0",
                "sum by group (a)",
                "a{b=c}",
                "a > ",
                "(a",
                "a[5m]",
                "a b",
                "nothing_of_the_kind(a)",
                "histogram_quantile(sum(a), 0.9)",
                "a $ b")) {
            assertThatThrownBy(() -> PromQuery.selectedBy(wrong))
                    .as(wrong)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void thePageGivesApplicationsTheBucketsOfNodes() throws Exception {
        NodeMeters node = new NodeMeters("orders");
        List<Double> buckets = Pattern.compile("nemcon_raft_fsync_seconds_bucket.*le=\"([0-9.E-]+)\"")
                .matcher(Pages.read(node.route()))
                .results()
                .map(bucket -> Double.parseDouble(bucket.group(1)))
                .toList();
        List<Double> ofPage = Pattern.compile("(\\d+)(us|ms|s)\\b")
                .matcher(Files.readAllLines(DOCS.resolve("operations/monitoring.md")).stream()
                        .filter(line -> line.startsWith("management.metrics.distribution.slo.nemcon="))
                        .findFirst()
                        .orElseThrow())
                .results()
                .map(time -> Integer.parseInt(time.group(1))
                        / Map.of("us", 1e6, "ms", 1e3, "s", 1.0).getOrDefault(time.group(2), 1.0))
                .toList();

        assertThat(ofPage).hasSize(14).isEqualTo(buckets);
    }
}
