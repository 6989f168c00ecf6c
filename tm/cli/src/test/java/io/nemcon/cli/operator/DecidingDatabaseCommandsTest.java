package io.nemcon.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Result;
import io.nemcon.daemon.OperatedNode;
import io.nemcon.wire.WireSecurity;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's commands after a database is gone for good that may have decided transactions. */
class DecidingDatabaseCommandsTest {

    @TempDir
    Path folder;

    private final Terminal terminal = new Terminal();

    @Test
    void ofATransactionThatNobodyReportedTheGroupSaysWhereToAsk() throws Exception {
        try (OperatedNode node = new OperatedNode(folder.resolve("log"), WireSecurity.none())) {
            String tx = node.gtrid(node.app, 1).toString();
            node.request(node.app, new DeciderCommand.DecidesIn(List.of(new ResourceName("stock"))));
            node.endApp();

            assertThat(terminal.type(node.endpoint(), "tx", "show", tx)).isZero();
            assertThat(terminal.out.replaceAll("\\s+", " "))
                    .contains("state UNKNOWN", "It may have committed in stock", "orders (a further scan is due)");
            assertThat(terminal.type(node.endpoint(), "tx", "resolve", tx, "rollback", "--reason", "it is late"))
                    .isOne();
            assertThat(terminal.err).contains("the group does not know the outcome of tx " + tx);
        }
    }

    @Test
    void transactionsThatWaitForItsWordAreListedWithItAndDecidedByAPerson() throws Exception {
        try (OperatedNode node = new OperatedNode(folder.resolve("log"), WireSecurity.none())) {
            Gtrid tx = node.gtrid(node.app, 1);
            assertThat(node.request(node.app, new DeciderCommand.DecidesIn(List.of(new ResourceName("stock")))))
                    .isEqualTo(new Result.Done());
            node.endApp();
            DeciderCommand settle = new DeciderCommand.Settle(OperatedNode.ORDERS, List.of(tx));
            assertThat(node.request(node.agent, settle)).isEqualTo(new Result.Outcomes(List.of(Outcome.PENDING)));

            assertThat(terminal.type(node.endpoint(), "tx", "list")).isZero();
            assertThat(terminal.out.lines().skip(1))
                    .singleElement()
                    .asString()
                    .matches(tx + "  PENDING  \\d+ m?s  1/1   shop   orders");
            assertThat(terminal.type(node.endpoint(), "tx", "show", tx.toString()))
                    .isZero();
            assertThat(terminal.out)
                    .contains("state       IN_DOUBT")
                    .containsIgnoringWhitespaces("no answer yet from stock")
                    .contains("\nqueried  ", "not reported finished:\n            orders\n");
            assertThat(terminal.type(node.endpoint(), "resource", "show", "orders", "--output", "json"))
                    .isZero();
            assertThat(terminal.out)
                    .as("monitoring sees that too")
                    .contains("\"unfinished\":1")
                    .doesNotContain("\"oldestUnfinishedSince\":null");
            assertThat(terminal.type(node.endpoint(), "tx", "show", tx.toString(), "--output", "json"))
                    .isZero();
            assertThat(terminal.out).contains("\"deciders\":[\"stock\"],\"silent\":[\"stock\"]");

            assertThat(terminal.type(
                            node.endpoint(), "tx", "resolve", tx.toString(), "commit", "--reason", "the bill was paid"))
                    .isZero();
            assertThat(node.request(node.agent, settle)).isEqualTo(new Result.Outcomes(List.of(Outcome.COMMITTED)));
            assertThat(terminal.type(node.endpoint(), "tx", "list")).isZero();
            assertThat(terminal.out.lines()).hasSize(1);
        }
    }
}
