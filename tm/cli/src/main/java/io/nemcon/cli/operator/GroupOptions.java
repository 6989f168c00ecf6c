package io.nemcon.cli.operator;

import io.nemcon.admin.group.GroupClient;
import io.nemcon.cli.context.GroupFlags;
import io.nemcon.node.GroupException;
import java.time.Duration;

/** The options of all commands that ask the group's leader, and the connection that they describe. */
public final class GroupOptions extends GroupFlags {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** @throws IllegalArgumentException if an option's value can't be used */
    public GroupClient connect() {
        isJson(); // what can't be used is refused before anything is done
        try {
            return new GroupClient(endpoints(), security(), timeout(TIMEOUT));
        } catch (GroupException unusable) {
            throw new IllegalArgumentException(unusable.getMessage(), unusable);
        }
    }
}
