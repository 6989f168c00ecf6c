package io.nemcon.spring.boot.locking;

import io.nemcon.spring.failure.UnsafeBeanException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Refuses locks that would silently fail to exclude the other instances of the application. */
final class GroupRequirement {

    private GroupRequirement() {}

    /** @param user what needs the locks, as the subject of a sentence */
    static void check(Environment environment, String user) {
        Binder properties = Binder.get(environment);
        LockProperties locks = properties.bindOrCreate("nemcon.locks", LockProperties.class);
        boolean hasGroup = properties.bind("nemcon.group", String[].class).orElse(new String[0]).length > 0;
        boolean inMemory = properties.bind("nemcon.in-memory", Boolean.class).orElse(false)
                && !properties.bind("nemcon.folder", String.class).isBound();
        if (locks.requireGroup() && !hasGroup && !inMemory) {
            throw new UnsafeBeanException(
                    user + " needs distributed locks, but nemcon.group is not set. The locks of an embedded ledger do"
                            + " not exclude other instances of this application.",
                    "Set nemcon.group. If only one instance ever runs, or if the application opens its own client of a"
                            + " group, set nemcon.locks.require-group=false.");
        }
    }
}
