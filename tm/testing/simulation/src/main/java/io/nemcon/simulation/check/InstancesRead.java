package io.nemcon.simulation.check;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.Removal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Instances of the only service in a world, according to the log. Each lives as long as its session, and a session has
 * one. Independent of ttls, of limits, and of how a ledger keeps them.
 */
final class InstancesRead {

    private static final int EXPIRED_IN_WINDOW = 3;
    private static final long WINDOW_MS = 60_000;

    /**
     * One change, and all instances after it.
     *
     * @param now the instance after the change; null if it was removed, for the reason in {@code removal}
     */
    record Step(
            InstanceKey key,
            @Nullable RegisteredInstance now,
            @Nullable Removal removal,
            List<RegisteredInstance> all) {}

    private final Predicate<SessionId> alive;
    private final TreeMap<InstanceKey, RegisteredInstance> instances = new TreeMap<>();
    private final List<Step> steps = new ArrayList<>();

    /** By session, the number of its newest word that counted. */
    private final Map<SessionId, Long> newest = new HashMap<>();

    /** Instances that are kept although their sessions have expired; the longest suspected comes first. */
    private final List<InstanceKey> suspects = new ArrayList<>();

    /** Begin of the window in which expired instances are counted. */
    private long windowMs;

    private int expired;
    private long index;
    private long timeMs;

    InstancesRead(Predicate<SessionId> alive) {
        this.alive = alive;
    }

    /** Returns all changes so far, in order. */
    List<Step> steps() {
        return steps;
    }

    List<RegisteredInstance> all() {
        return List.copyOf(instances.values());
    }

    /** Called at the beginning of each entry. */
    void entry(long entryIndex, long entryTimeMs) {
        index = entryIndex;
        timeMs = entryTimeMs;
    }

    void asked(SessionId sender, RegistryCommand command) {
        if (!alive.test(sender)) {
            return;
        }
        boolean isNew = command.number() > newest.getOrDefault(sender, 0L);
        if (command instanceof RegistryCommand.Register register && isNew) {
            registered(sender, register);
        } else if (command instanceof RegistryCommand.Deregister deregister) {
            deregistered(sender, deregister, isNew);
        } else if (command instanceof RegistryCommand.SetHealth health && isNew) {
            RegisteredInstance there = instances.get(health.instance());
            if (there != null && there.session().equals(sender)) {
                newest.put(sender, command.number());
                put(sender, there.instance().withHealth(health.health()), there);
            }
        }
    }

    private void registered(SessionId sender, RegistryCommand.Register command) {
        RegisteredInstance there = instances.get(command.instance().key());
        boolean isAnothers = there != null && there.session().compareTo(sender) > 0 && alive.test(there.session());
        if (!isAnothers) {
            newest.put(sender, command.number());
            put(sender, command.instance(), there);
        }
    }

    private void deregistered(SessionId sender, RegistryCommand.Deregister command, boolean isNew) {
        RegisteredInstance there = instances.get(command.instance());
        boolean isOwn = there != null && there.session().equals(sender);
        if (there == null || isOwn && isNew) {
            newest.merge(sender, command.number(), Math::max);
        }
        if (there != null && (isOwn ? isNew : !alive.test(there.session()))) {
            newest.merge(sender, command.number(), Math::max);
            remove(command.instance(), Removal.DEREGISTERED);
        }
    }

    private void put(SessionId session, Instance instance, @Nullable RegisteredInstance before) {
        boolean isSame = before != null
                && !before.suspect()
                && before.session().equals(session)
                && before.instance().equals(instance);
        if (!isSame) {
            suspects.remove(instance.key());
            change(new RegisteredInstance(
                    instance, session, false, before == null ? timeMs : before.registeredMs(), index));
        }
    }

    private void change(RegisteredInstance now) {
        instances.put(now.key(), now);
        steps.add(new Step(now.key(), now, null, all()));
    }

    private void remove(InstanceKey key, Removal why) {
        instances.remove(key);
        suspects.remove(key);
        if (instances.isEmpty()) {
            expired = 0;
        }
        steps.add(new Step(key, null, why, all()));
    }

    /** Removes the instance of an ended session (P10), or makes it a suspect if too many have expired at once. */
    void ended(SessionId session, EndReason reason) {
        for (RegisteredInstance there : all()) {
            if (!there.session().equals(session)) {
                continue;
            }
            if (reason != EndReason.EXPIRED) {
                remove(there.key(), Removal.SESSION_ENDED);
            } else if (mayExpire()) {
                remove(there.key(), Removal.EXPIRED);
            } else {
                suspects.add(there.key());
                change(new RegisteredInstance(there.instance(), session, true, there.registeredMs(), index));
            }
        }
    }

    private boolean mayExpire() {
        if (expired == 0 || timeMs - windowMs >= WINDOW_MS) {
            windowMs = timeMs;
            expired = 0;
        }
        if (expired == EXPIRED_IN_WINDOW) {
            return false;
        }
        expired++;
        return true;
    }

    /** Carries out {@link Command.ExpireInstances}, which the leader sends when it is time. */
    void expire() {
        if (timeMs - windowMs >= WINDOW_MS) {
            for (InstanceKey suspect : List.copyOf(suspects)) {
                if (mayExpire()) {
                    remove(suspect, Removal.EXPIRED);
                }
            }
        }
    }
}
