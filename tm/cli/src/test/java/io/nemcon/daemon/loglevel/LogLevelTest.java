package io.nemcon.daemon.loglevel;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.admin.LevelRequest;
import io.nemcon.cli.operator.LogLevelCommand;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.server.WireServer;
import io.nemcon.wire.server.WireServerConfig;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** An operator changes what a running node logs, and it goes back by itself. */
@Timeout(60)
class LogLevelTest {

    private static final String PART = "io.nemcon.node";

    /** Refuses to note anything. */
    private static final class NoLedger implements WireService {
        @Override
        public int number() {
            return LedgerProtocol.SERVICE;
        }

        @Override
        public void handle(WireCall call) {
            if (call.method() == LedgerProtocol.READ) {
                call.reply(new byte[0]); // passes the check of the node's release
            } else {
                call.fail(WireStatus.REFUSED, "no ledger here", "");
            }
        }
    }

    private final LoggerContext loggers = new LoggerContext();
    private final LogLevelService service = new LogLevelService(new LogLevels(loggers));
    private final WireServer node = serving(List.of(service, new NoLedger()));
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private static WireServer serving(List<WireService> services) {
        return new WireServer(
                new WireServerConfig("node", "127.0.0.1", 0, "", WireSecurity.none(), WireLimits.defaults()), services);
    }

    @BeforeEach
    void start() {
        loggers.getLogger(LevelRequest.OURS).setLevel(Level.INFO);
        node.start();
    }

    @AfterEach
    void stop() {
        node.close();
        service.close();
    }

    private int run(WireServer at, String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return new CommandLine(new LogLevelCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(Stream.concat(
                                Stream.of("--timeout", "20s", "--nodes", "127.0.0.1:" + at.port()),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private Level level(String logger) {
        return loggers.getLogger(logger).getEffectiveLevel();
    }

    @Test
    void itIsChangedForAWhileAndGoesBackByItself() throws Exception {
        assertThat(run(node)).isZero();
        assertThat(out.toString()).contains("io.nemcon  INFO").doesNotContain("then");

        assertThat(run(node, "debug", "--for", "300ms")).isZero();
        assertThat(out.toString()).contains("io.nemcon  DEBUG for 1 s, then INFO");
        assertThat(err.toString()).contains("but this was not recorded in the audit log: ", "no ledger here");
        while (level(PART) != Level.INFO) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        assertThat(run(node)).isZero();
        assertThat(out.toString()).contains("io.nemcon  INFO").doesNotContain("then");
    }

    @Test
    void aSecondChangeGoesBackToWhatWasBeforeTheFirst() {
        run(node, "trace", "--logger", PART);
        run(node, "error", "--logger", PART);
        assertThat(level(PART)).isEqualTo(Level.ERROR);
        assertThat(level("io.nemcon.wire")).isEqualTo(Level.INFO);
        assertThat(run(node, "--output", "json")).isZero();
        assertThat(out.toString()).contains("\"logger\":\"io.nemcon.node\",\"level\":\"error\",\"before\":null");

        assertThat(run(node, "reset", "--logger", PART)).isZero();
        assertThat(level(PART)).isEqualTo(Level.INFO);
        loggers.getLogger(LevelRequest.OURS).setLevel(Level.WARN);
        assertThat(level(PART)).as("it follows the logger above it again").isEqualTo(Level.WARN);
    }

    @Test
    void wrongArgumentsChangeNothing() {
        assertThat(run(node, "debug", "--for", "2d")).isEqualTo(2);
        assertThat(err.toString()).contains("--for must be between 1 ms and 24 h, but is 2d");
        assertThat(run(node, "loud")).isEqualTo(2);
        assertThat(run(node, "debug", "--reason", "x".repeat(501))).isEqualTo(2);
        assertThat(err.toString()).contains("the reason has 501 characters");
        assertThat(level(PART)).isEqualTo(Level.INFO);
    }

    @Test
    void anAgentIsAskedAtItsHttpPort() throws Exception {
        LogLevelRoute route = new LogLevelRoute(new LogLevels(loggers));

        assertThat(posted(route, "{\"level\":\"debug\",\"for\":\"1h\"}"))
                .startsWith("200 {\"levels\":[{\"logger\":\"io.nemcon\",\"level\":\"debug\",\"before\":\"info\",");
        assertThat(level(PART)).isEqualTo(Level.DEBUG);
        assertThat(posted(route, "{\"level\":\"reset\"}")).contains("\"level\":\"info\"", "\"leftMs\":0");
        assertThat(posted(route, "{}")).startsWith("400 {\"error\":").contains("is missing");
        assertThat(posted(route, "{\"level\":\"loud\"}")).startsWith("400 ").contains("no log level 'loud'");
        assertThat(posted(route, "{\"level\":\"off\"}")).startsWith("400 ").contains("no log level 'off'");
        assertThat(posted(route, "debug")).startsWith("400 ").contains("the request body is not valid JSON");
        assertThat(posted(route, "{"))
                .startsWith("400 ")
                .contains("end-of-input")
                .doesNotContain("Source", "REDACTED");
        route.close();
    }

    @Test
    void anAgentAnswersAWrongMethodWithTheAllowedOnes() throws Exception {
        try (LogLevelRoute route = new LogLevelRoute(new LogLevels(loggers))) {
            HttpAnswer answer =
                    route.answer(new HttpAsk("DELETE", LogLevelRoute.PATH, Map.of(), new byte[0], "ada", false));

            assertThat(answer.status()).isEqualTo(405);
            assertThat(answer.headers()).containsEntry("Allow", "GET, POST");
        }
    }

    @Test
    void whatIsAskedForCanDoNothingInTheLog() {
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        Logger own = (Logger) LoggerFactory.getLogger(LogLevels.class);
        own.addAppender(logged);
        try (LogLevels levels = new LogLevels(loggers)) {
            levels.answer(new LevelRequest("ann\u202e", "shop\u2028FATAL", "debug", 60_000));
        } finally {
            own.detachAppender(logged);
        }

        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .contains("shop?FATAL", "DEBUG", "60 s", "ann?")
                .doesNotContain("\u202e", "\u2028");
    }

    private static String posted(LogLevelRoute route, String body) throws Exception {
        HttpAnswer answer = route.answer(
                new HttpAsk("POST", LogLevelRoute.PATH, Map.of(), body.getBytes(StandardCharsets.UTF_8), "ada", false));
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        answer.body().writeTo(written);
        return answer.status() + " " + written.toString(StandardCharsets.UTF_8);
    }
}
