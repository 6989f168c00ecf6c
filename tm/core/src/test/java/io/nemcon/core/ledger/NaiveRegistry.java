package io.nemcon.core.ledger;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The registry as {@link RegistryRunner} and {@link Expiry} say it as text, by looking through one list. */
final class NaiveRegistry {

    /** An instance that is there. */
    private record Row(
            Instance instance,
            SessionId session,
            long number,
            long registeredMs,
            long changedIndex,
            long heardMs,
            long suspectMs) {

        boolean looksLike(Row other) {
            return instance.equals(other.instance)
                    && session.equals(other.session)
                    && suspectMs == 0 == (other.suspectMs == 0);
        }

        RegisteredInstance info() {
            return new RegisteredInstance(instance, session, suspectMs != 0, registeredMs, changedIndex);
        }
    }

    /** What expired of a service since then, and how many it had. */
    private record Window(long beganMs, int size, int expired) {}

    private final Predicate<SessionId> alive;
    private final Map<InstanceKey, Row> rows = new TreeMap<>();
    private final Map<ServiceName, Window> windows = new HashMap<>();

    /** By session, the numbers of last words on instances that are not there, or another session's. */
    private final Map<SessionId, List<Long>> past = new HashMap<>();

    NaiveRegistry(Predicate<SessionId> alive) {
        this.alive = alive;
    }

    List<RegisteredInstance> instances(ServiceName service) {
        return of(service).stream().map(Row::info).toList();
    }

    private List<Row> of(ServiceName service) {
        return rows.values().stream()
                .filter(row -> row.instance.key().service().equals(service))
                .toList();
    }

    Result say(SessionId sender, RegistryCommand command, long nowMs, long index) {
        InstanceKey key = keyOf(command);
        Row there = rows.get(key);
        boolean late = past.getOrDefault(sender, List.of()).stream().anyMatch(number -> number >= command.number());
        boolean register = command instanceof RegistryCommand.Register;
        boolean deregister = command instanceof RegistryCommand.Deregister;
        if (there == null) {
            if (deregister) {
                past(sender, command.number());
                return new Result.Done();
            } else if (!register || late) {
                return new Result.NotApplicable();
            }
            Instance instance = ((RegistryCommand.Register) command).instance();
            rows.put(key, new Row(instance, sender, command.number(), nowMs, index, nowMs, 0));
            return new Result.Done();
        }
        if (there.session.equals(sender)) {
            if (command.number() == there.number) {
                return new Result.Done();
            } else if (command.number() < there.number) {
                return new Result.NotApplicable();
            }
        } else if (alive.test(there.session)) {
            if (!register) {
                return new Result.NotApplicable();
            } else if (there.session.compareTo(sender) > 0) {
                return NaiveLedger.REFUSED;
            } else if (late) {
                return new Result.NotApplicable();
            }
        } else if (there.instance.life() == Life.SESSION) { // a suspect one
            if (!deregister && (!register || late)) {
                return new Result.NotApplicable();
            }
        } else if (late) {
            return new Result.NotApplicable();
        }
        if (!there.session.equals(sender)) {
            past(there.session, there.number);
        }
        if (deregister) {
            past(sender, command.number());
            remove(key);
            return new Result.Done();
        }
        Instance now = there.instance;
        if (command instanceof RegistryCommand.Register said) {
            now = said.instance();
        } else if (command instanceof RegistryCommand.SetHealth said) {
            now = now.withHealth(said.health());
        }
        put(there, new Row(now, sender, command.number(), there.registeredMs, there.changedIndex, nowMs, 0), index);
        return new Result.Done();
    }

    private static InstanceKey keyOf(RegistryCommand command) {
        if (command instanceof RegistryCommand.Register said) {
            return said.instance().key();
        } else if (command instanceof RegistryCommand.Deregister said) {
            return said.instance();
        } else if (command instanceof RegistryCommand.SetHealth said) {
            return said.instance();
        }
        return ((RegistryCommand.Renew) command).instance();
    }

    private void past(SessionId session, long number) {
        past.computeIfAbsent(session, of -> new ArrayList<>()).add(number);
    }

    /** With a new index if it looks different. */
    private void put(Row before, Row now, long index) {
        long changedIndex = before.looksLike(now) ? before.changedIndex : index;
        rows.put(
                now.instance.key(),
                new Row(
                        now.instance,
                        now.session,
                        now.number,
                        now.registeredMs,
                        changedIndex,
                        now.heardMs,
                        now.suspectMs));
    }

    private void remove(InstanceKey key) {
        rows.remove(key);
        if (of(key.service()).isEmpty()) {
            windows.remove(key.service());
        }
    }

    void leaderStarted(long nowMs) {
        rows.replaceAll((key, row) -> row.instance.life() == Life.TTL && row.suspectMs == 0
                ? new Row(
                        row.instance, row.session, row.number, row.registeredMs, row.changedIndex, nowMs, row.suspectMs)
                : row);
    }

    void sessionEnded(SessionId session, EndReason reason, long nowMs, long index) {
        for (Row row : List.copyOf(rows.values())) {
            if (row.session.equals(session) && row.instance.life() == Life.SESSION) {
                if (reason == EndReason.EXPIRED) {
                    fallSilent(row, nowMs, index);
                } else {
                    remove(row.instance.key());
                }
            }
        }
    }

    private void fallSilent(Row row, long nowMs, long index) {
        if (mayGo(row.instance.key().service(), nowMs)) {
            if (alive.test(row.session)) {
                past(row.session, row.number);
            }
            remove(row.instance.key());
        } else if (row.suspectMs == 0) {
            Row suspect = new Row(
                    row.instance, row.session, row.number, row.registeredMs, row.changedIndex, row.heardMs, nowMs);
            put(row, suspect, index);
        }
    }

    private boolean mayGo(ServiceName service, long nowMs) {
        Window window = windows.get(service);
        if (window == null || nowMs - window.beganMs >= 60_000) {
            window = new Window(nowMs, of(service).size(), 0);
        }
        boolean may = window.expired < 3 || window.expired < window.size * 30 / 100;
        windows.put(service, may ? new Window(window.beganMs, window.size, window.expired + 1) : window);
        return may;
    }

    Result expire(long nowMs, long index) {
        boolean any = false;
        List<Row> suspects = rows.values().stream()
                .filter(row -> row.suspectMs != 0)
                .sorted(Comparator.comparingLong(Row::suspectMs))
                .toList();
        List<ServiceName> due = windows.entrySet().stream()
                .filter(window -> nowMs - window.getValue().beganMs >= 60_000)
                .map(Map.Entry::getKey)
                .toList();
        for (Row suspect : suspects) {
            ServiceName service = suspect.instance.key().service();
            if (due.contains(service) && mayGo(service, nowMs)) {
                if (alive.test(suspect.session)) {
                    past(suspect.session, suspect.number);
                }
                remove(suspect.instance.key());
                any = true;
            }
        }
        @Nullable Row over;
        while ((over = firstOver(nowMs)) != null) {
            fallSilent(over, nowMs, index);
            any = true;
        }
        return any ? new Result.Done() : new Result.NotApplicable();
    }

    /** The one whose ttl was over first. */
    private @Nullable Row firstOver(long nowMs) {
        return rows.values().stream()
                .filter(row -> row.instance.life() == Life.TTL && row.suspectMs == 0)
                .filter(row -> row.heardMs + row.instance.ttlMs() <= nowMs)
                .min(Comparator.comparingLong(row -> row.heardMs + row.instance.ttlMs()))
                .orElse(null);
    }
}
