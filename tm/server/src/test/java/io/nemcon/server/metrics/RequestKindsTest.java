package io.nemcon.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.LedgerProtocol;
import java.lang.reflect.Field;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RequestKindsTest {

    private final RequestKinds kinds = new RequestKinds();

    @Test
    void aCommandIsNamedAfterWhatItAsksFor() {
        assertThat(kindOf(new Command.OpenSession(1, 2, SessionKind.CLIENT, "shop", 10_000)))
                .isEqualTo("open_session");
        assertThat(kindOf(new Command.FromSession(
                        new RequestHeader(new SessionId(1), 1, 0, 0), new LockCommand.AskBack(new LockName("a")))))
                .isEqualTo("ask_back");
        assertThat(kindOf(new Command.FromOperator("anna", "why", new OperatorCommand.CloseIncident(1))))
                .isEqualTo("close_incident");
    }

    private String kindOf(Command command) {
        byte[] bytes = CommandCodec.encode(command);
        String first = kinds.of(LedgerProtocol.PROPOSE, bytes);
        assertThat(kinds.of(LedgerProtocol.PROPOSE, bytes)).as("the next one").isEqualTo(first);
        return first;
    }

    @Test
    void everyMethodHasAName() throws IllegalAccessException {
        for (Field constant : LedgerProtocol.class.getFields()) {
            int method = constant.getInt(null);
            // A proposal is named after its command, and a notification is not a request.
            if (method != LedgerProtocol.PROPOSE
                    && !Set.of("OWNERS_DISCONNECTED", "STEPPED_DOWN", "VOTERS").contains(constant.getName())) {
                assertThat(kinds.of(method, new byte[0])).as(constant.getName()).isNotEqualTo("unknown");
            }
        }
    }

    @Test
    void whatCantBeReadHasOneNameForAll() {
        for (byte[] malformed : new byte[][] {{}, {-1}, {40, 1}}) {
            assertThat(kinds.of(LedgerProtocol.PROPOSE, malformed)).isEqualTo("unknown");
        }
        assertThat(kinds.of(99, new byte[0])).isEqualTo("unknown");
        assertThat(kinds.of(LedgerProtocol.HEARTBEAT, new byte[0])).isEqualTo("heartbeat");
    }
}
