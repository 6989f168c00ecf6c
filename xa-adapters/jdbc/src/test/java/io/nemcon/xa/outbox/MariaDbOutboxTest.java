package io.nemcon.xa.outbox;

import io.nemcon.xa.testkit.TestMariaDb;
import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbOutboxTest extends OutboxConformance {

    @Override
    protected String emptyDatabase() throws Exception {
        TestMariaDb.empty("outbox");
        return TestMariaDb.url("outbox", TestMariaDb.port());
    }

    @Override
    protected String table() {
        return "nemcon_outbox";
    }
}
