package io.nemcon.server.config;

import io.nemcon.wire.config.ConfigReader;
import io.nemcon.wire.config.ConfigValues;
import java.time.Duration;

/**
 * When nodes with empty data folders found their group.
 *
 * @param manual whether they do so only when an operator runs {@code nemcon group found}
 * @param peerTimeout how long they otherwise wait for observers, and a single node for members that were added later.
 *     Listed voters are waited for without a limit
 */
public record FoundingConfig(boolean manual, Duration peerTimeout) {

    public static final FoundingConfig DEFAULT = new FoundingConfig(false, Duration.ofSeconds(5));

    /** @param forTrial whether the node names no group and no other machine can reach it, so that it need not wait */
    static FoundingConfig read(ConfigValues values, ConfigReader read, boolean forTrial) {
        String mode = read.text(ConfigKey.GROUP_FOUNDING, "automatic");
        if (!mode.equalsIgnoreCase("automatic") && !mode.equalsIgnoreCase("manual")) {
            values.fault(ConfigKey.GROUP_FOUNDING, "use automatic or manual");
        }
        Duration timeout = read.duration(ConfigKey.GROUP_FOUNDING_TIMEOUT);
        return new FoundingConfig(mode.equalsIgnoreCase("manual"), forTrial ? Duration.ZERO : timeout);
    }
}
