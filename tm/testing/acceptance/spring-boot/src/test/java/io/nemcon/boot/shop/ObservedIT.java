package io.nemcon.boot.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.nemcon.spring.boot.test.ThrowAwayDatabases;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.support.TransactionTemplate;

/** Metrics, spans and log lines of an application's transactions, without any code of its own. */
@SpringBootTest
@ThrowAwayDatabases
@ActiveProfiles("shop")
class ObservedIT {

    @Autowired
    private Shop shop;

    @Autowired
    @Qualifier("stock")
    private DataSource stock;

    @Autowired
    private MeterRegistry meters;

    @Autowired
    private InMemorySpanExporter spans;

    @Autowired
    private OpenTelemetry telemetry;

    @Autowired
    private TransactionTemplate transaction;

    @Autowired
    private ApplicationContext context;

    @Autowired
    private Environment environment;

    @BeforeEach
    void piecesAreThere() {
        JdbcTemplate sql = new JdbcTemplate(stock);
        sql.update("DELETE FROM item");
        sql.update("INSERT INTO item VALUES (42, 1000)");
        spans.reset();
    }

    @Test
    void transactionsAndBranchesAreMeasured() {
        long before = committed();

        shop.order(42);
        System.gc(); // a meter keeps what it measures

        assertThat(committed()).isEqualTo(before + 1);
        for (String resource : List.of("orders", "stock")) {
            assertThat(meters.get("nemcon.branches.prepare")
                            .tags("resource", resource, "outcome", "yes")
                            .timer()
                            .count())
                    .isPositive();
            assertThat(meters.get("nemcon.recovery.pending")
                            .tag("resource", resource)
                            .gauge()
                            .value())
                    .isNotNegative();
        }
        assertThat(meters.get("nemcon.transactions.active").gauge().value()).isZero();
        assertThat(meters.get("nemcon.transactions.in.doubt").gauge().value()).isZero();
        assertThat(meters.get("nemcon.locks.held").gauge().value()).isZero();
        assertThat(meters.get("nemcon.incidents").gauge().value()).isZero();
        assertThat(meters.get("nemcon.session").gauge().value()).isEqualTo(1);
        assertThat(meters.getMeters())
                .extracting(Meter::getId)
                .filteredOn(meter -> meter.getName().startsWith("nemcon."))
                .allSatisfy(meter ->
                        assertThat(meter.getDescription()).as(meter.getName()).isNotBlank());
        assertThat(meters.find("hikaricp.connections")
                        .tag("pool", "nemcon-stock")
                        .gauge())
                .isNotNull();
    }

    private long committed() {
        var timer =
                meters.find("nemcon.transactions").tag("outcome", "committed").timer();
        return timer == null ? 0 : timer.count();
    }

    @Test
    void aTransactionIsASpanAndWhatIsTracedInItIsBelowIt() {
        transaction.executeWithoutResult(status -> {
            telemetry.getTracer("shop").spanBuilder("work").startSpan().end();
            shop.order(42);
        });

        List<SpanData> all = spans.getFinishedSpanItems();
        SpanData tx = all.stream()
                .filter(one -> one.getName().equals("tx"))
                .findFirst()
                .orElseThrow();
        assertThat(all)
                .extracting(SpanData::getName)
                .contains("work", "branch prepare orders", "branch prepare stock", "branch commit orders");
        assertThat(all)
                .filteredOn(one -> one != tx)
                .allMatch(one -> one.getParentSpanId().equals(tx.getSpanId()));
        assertThat(tx.getAttributes().asMap().toString()).contains("committed");
    }

    @Test
    void logLinesSayWhichTransactionTheyBelongTo() {
        transaction.executeWithoutResult(status -> assertThat(MDC.get("txid")).isNotBlank());

        assertThat(MDC.get("txid")).isNull();
        assertThat(environment.getProperty("logging.pattern.correlation")).contains("txid");
    }

    /** Its interface is another one in Spring Boot 4, and this test runs with both. */
    @Test
    void itsHealthIsAmongTheOthers() {
        Object health = ReflectionTestUtils.invokeMethod(context.getBean("nemconHealthIndicator"), "health");

        assertThat(String.valueOf(health)).contains("UP", "a ledger in memory", "orders=ok", "stock=ok");
    }
}
