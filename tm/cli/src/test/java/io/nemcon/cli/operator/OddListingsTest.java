package io.nemcon.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.LockCommand.Acquire;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Topics;
import io.nemcon.daemon.OperatedNode;
import io.nemcon.wire.WireSecurity;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listings from a text that is no whole name, for what names begin with is none. */
class OddListingsTest {

    private static final List<String> ODD = List.of("order ", "b\u0000", "x".repeat(250), "\uD83D");

    @TempDir
    Path folder;

    private final Terminal terminal = new Terminal();
    private OperatedNode node;

    @BeforeEach
    void start() throws Exception {
        node = new OperatedNode(folder.resolve("log"), WireSecurity.none());
        hold(1, "order 1");
        hold(2, "order 2");
        hold(3, "orders");
        hold(4, Topics.ELECTIONS + "order 1");
        node.register("order 1", "host:1", Health.UP);
    }

    private void hold(long number, String lock) throws Exception {
        LockWant want = LockWant.exclusive(new LockName(lock));
        node.request(node.app, number, new Acquire(number, 0, List.of(want), true, 0, ""));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private int run(String... arguments) {
        return terminal.type(node.endpoint(), arguments);
    }

    @Test
    void locksAreListedWhoseNamesBeginWithABlankAtTheEnd() {
        assertThat(run("lock", "list", "--prefix", "order ", "--output", "json"))
                .isZero();
        assertThat(terminal.out).contains("\"order 1\"", "\"order 2\"").doesNotContain("\"orders\"");
    }

    /** Its name is the prefix: the next page begins behind it. */
    @Test
    void aPageNeverBeginsWithWhatTheOneBeforeEndedWith() {
        assertThat(run("lock", "list", "--prefix", "order 1", "--after", "order 1", "--output", "json"))
                .isZero();
        assertThat(terminal.out).startsWith("{\"locks\":[]");
    }

    @Test
    void everyListingIsAnsweredOrRefusedInWordsAndTheNodeGoesOn() {
        for (String command : List.of("lock", "election", "service", "tx", "incident", "resource")) {
            for (String odd : ODD) {
                assertThat(run(command, "list", "--after", odd))
                        .as("%s after '%s'", command, odd)
                        .isIn(0, 2);
                assertThat(terminal.err).doesNotContain("\tat ");
            }
        }
        for (String odd : ODD) {
            assertThat(run("lock", "list", "--prefix", odd)).isIn(0, 2);
            assertThat(run("service", "list", odd)).isIn(0, 2);
        }
        assertThat(run("lock", "list")).isZero();
        assertThat(terminal.out).contains("orders");
    }
}
