package io.nemcon.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.admin.group.ExitCodes;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockCommand.Acquire;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Result;
import io.nemcon.daemon.OperatedNode;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code nemcon lock}: lists and shows locks, and takes one away from its holder. */
class LockCommandsTest {

    @TempDir
    Path folder;

    private final Terminal terminal = new Terminal();
    private OperatedNode node;

    @BeforeEach
    void start() throws Exception {
        node = new OperatedNode(folder.resolve("log"), WireSecurity.none());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private int run(String... arguments) {
        return terminal.type(node.endpoint(), arguments);
    }

    private Result claim(long number, LockWant want, String note) throws Exception {
        return node.request(node.app, number, new Acquire(number, 0, List.of(want), true, 0, note));
    }

    @Test
    void locksAreListedAndShownWithTheirQueues() throws Exception {
        assertThat(run("lock", "list")).isZero();
        claim(1, LockWant.exclusive(new LockName("account:42")), "10.0.0.7");
        claim(2, LockWant.exclusive(new LockName("account:42")), "");
        claim(3, new LockWant(new LockName("pool"), 2, 5), "");

        assertThat(run("lock", "list")).isZero();
        assertThat(terminal.out.lines().skip(1).map(line -> withoutAge(line).replaceAll(" +", " ")))
                .containsExactly("shop held AGE 1 1 account:42", "shop held AGE 1 0 pool");
        assertThat(run("lock", "list", "--prefix", "p", "--output", "json")).isZero();
        assertThat(terminal.out)
                .startsWith("{\"locks\":[{\"lock\":\"pool\",\"permits\":5,")
                .contains("\"more\":false");

        assertThat(run("lock", "show", "account:42")).isZero();
        assertThat(withoutAge(terminal.out))
                .contains("holder      shop, session " + node.app + ", exclusive, held for AGE, fencing token")
                .contains("10.0.0.7")
                .contains("waiter      shop, session " + node.app + ", exclusive, waiting for AGE");
        assertThat(run("lock", "show", "account")).isEqualTo(ExitCodes.FAILED);
        assertThat(terminal.err).contains("nobody holds lock account, and nobody waits for it");
    }

    @Test
    void aLockIsTakenAwayOnceAndTheNextOneKeepsIt() throws Exception {
        claim(1, LockWant.exclusive(new LockName("x")), "");
        claim(2, LockWant.exclusive(new LockName("x")), "");
        assertThat(run("lock", "release", "x", "--reason", "it hangs")).isEqualTo(2);
        assertThat(run("lock", "release", "x", "--force", "--reason", "it hangs", "--dry-run"))
                .isZero();
        assertThat(terminal.out).contains("x would be taken away");
        String token = terminal.out.replaceFirst("(?s).*\ntoken +(\\d+).*", "$1");
        assertThat(run("lock", "release", "x", "--force", "--reason", "it hangs"))
                .isOne();
        assertThat(terminal.err).contains("lock x is held by shop with the token " + token + ": pass that token");

        AtomicInteger proposals = new AtomicInteger();
        node.trick(LedgerProtocol.PROPOSE, call -> {
            if (proposals.incrementAndGet() > 1) {
                return false;
            }
            node.answerNobody(call); // it is carried out, and whoever asked does not hear of it
            call.fail(WireStatus.UNKNOWN_OUTCOME, "lost", "");
            return true;
        });
        assertThat(run("lock", "release", "x", "--force", "--token", token, "--reason", "it hangs"))
                .isZero();
        assertThat(run("lock", "release", "x", "--force", "--token", token, "--reason", "it hangs"))
                .isOne();
        assertThat(terminal.err).contains("the holders have changed since you looked");

        assertThat(proposals).hasValue(2);
        assertThat(run("lock", "show", "x")).isZero();
        assertThat(terminal.out).contains("holder").doesNotContain("waiter");
        assertThat(run("lock", "release", "y", "--force", "--reason", "it hangs"))
                .isEqualTo(ExitCodes.FAILED);
        assertThat(terminal.err).contains("refused: nobody holds lock y");
    }

    @Test
    void electionsAreListedWithWhoLeads() throws Exception {
        claim(1, LockWant.exclusive(new LockName("election/mailer")), "10.0.0.7:80");
        claim(2, LockWant.exclusive(new LockName("election/mailer")), "10.0.0.8:80");
        claim(3, LockWant.exclusive(new LockName("zebra")), "");
        assertThat(run("election", "list")).isZero();
        assertThat(terminal.out.lines().skip(1))
                .singleElement()
                .asString()
                .contains("shop", "10.0.0.7:80", "mailer")
                .doesNotContain("election/");
        assertThat(run("election", "list", "--output", "json")).isZero();
        assertThat(terminal.out).contains("\"election\":\"mailer\",\"leader\":\"shop\",\"address\":\"10.0.0.7:80\"");
    }

    /** Replaces the ages of holders and waiters, whose numbers and units differ from run to run. */
    private static String withoutAge(String text) {
        return text.replaceAll("\\b\\d+ (ms|s|min)\\b", "AGE");
    }
}
