package io.nemcon.console;

import org.junit.jupiter.api.Tag;

/** The tests of {@link ConsoleOverHttpsIT} without TLS. */
@Tag("release")
class ConsoleOverHttpIT extends ConsoleOverHttpsIT {

    @Override
    boolean usesTls() {
        return false;
    }
}
