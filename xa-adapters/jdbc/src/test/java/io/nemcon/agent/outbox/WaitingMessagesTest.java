package io.nemcon.agent.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.outbox.WaitingMessages.Selection;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.client.outbox.internal.OutboxTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class WaitingMessagesTest {

    private static final String TOPIC = "orders";

    private final JdbcDataSource database = new JdbcDataSource();

    private List<String> read(long nowMs) throws SQLException {
        return read(new Selection(false, List.of(), true, List.of()), nowMs);
    }

    private List<String> read(Selection wanted, long nowMs) throws SQLException {
        return new WaitingMessages(database)
                .readBatch(OutboxTable.H2, new OwnedRows("orders", Set.of(), true), false, wanted, nowMs).stream()
                        .map(one -> one.message().text())
                        .toList();
    }

    @Test
    void whileARefusedMessageWaitsTheLaterOnesOfItsKeyDoTooAndNoOthers() throws Exception {
        database.setURL("jdbc:h2:mem:waiting_messages");
        try (Connection open = database.getConnection();
                Statement statement = open.createStatement();
                Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            Outbox outbox = nemcon.outbox(database).alsoWithoutTransaction();
            for (String text : List.of("a1", "a2", "b1")) {
                outbox.send(TOPIC, text.substring(0, 1), text);
            }
            statement.execute("UPDATE PUBLIC.NEMCON_OUTBOX SET failures = 1, retry_at = 400 WHERE seq = 1");
            assertThat(read(399)).containsExactly("b1");
            assertThat(read(400)).containsExactly("a1", "a2", "b1");

            assertThat(read(new Selection(false, List.of(TOPIC), true, List.of()), 400))
                    .isEmpty();
            assertThat(read(new Selection(true, List.of(TOPIC), false, List.of()), 400))
                    .containsExactly("b1");
        }
    }
}
