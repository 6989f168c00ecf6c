package io.nemcon.xa.redo;

import io.nemcon.xa.testkit.MySqlLike;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** {@link MariaDbLostWorkTest} on MySQL. */
@Tag("long")
@EnabledIf(value = "io.nemcon.xa.testkit.MySqlServer#isInstalled", disabledReason = "NEMCON_MYSQL is not set")
class MySqlLostWorkTest extends MariaDbLostWorkTest {

    @Override
    int port() {
        return MySqlLike.port();
    }

    @Override
    String url() {
        return MySqlLike.url(super.url());
    }
}
