package io.nemcon.core.ledger;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.Removal;
import io.nemcon.core.protocol.Result;

/**
 * Carries out a living session's commands about instances.
 *
 * <p>Which command counts depends on the session that the instance belongs to:
 *
 * <pre>
 * the sender                     the one with the highest number
 * a session that has ended       any: the instance is the sender's from then on. A suspect one that lived as long as
 *                                its session is brought back by register alone
 * an older session, alive        register alone: a process that was started anew has not waited for its old session
 * a newer session, alive         none; register is refused with a message, because two processes use one id
 * </pre>
 *
 * <p>For these commands a {@linkplain ForeignInstances foreign instance} does not exist, so a registration replaces it.
 */
final class RegistryRunner {

    private final Ledger ledger;
    private final ServiceTable registry;
    private final SessionId sender;

    RegistryRunner(Ledger ledger, SessionId sender) {
        this.ledger = ledger;
        this.registry = ledger.registry;
        this.sender = sender;
    }

    Result run(RegistryCommand command) {
        return switch (command) {
            case RegistryCommand.Register register -> register(register);
            case RegistryCommand.Deregister deregister -> deregister(deregister);
            case RegistryCommand.SetHealth set -> setHealth(set);
            case RegistryCommand.Renew renew -> renew(renew);
        };
    }

    private Result register(RegistryCommand.Register command) {
        Instance instance = command.instance();
        ServiceTable.Member there = registry.findOfSession(instance.key());
        if (there == null) {
            return registry.isBelowFloor(sender, command.number())
                    ? new Result.NotApplicable()
                    : add(instance, command.number());
        }
        boolean own = there.session.equals(sender);
        if (!own && ledger.isAlive(there.session) && there.session.compareTo(sender) > 0) {
            return new Result.Refused("instance " + instance.key() + " belongs to " + there.session
                    + ", which is newer and alive: give each process an id of its own");
        }
        if (own ? command.number() <= there.number : registry.isBelowFloor(sender, command.number())) {
            return late(there, command.number());
        }
        String full = own ? "" : refusalOfOneMore();
        if (!full.isEmpty()) {
            return new Result.Refused(full);
        }
        return say(there, instance, command.number());
    }

    private Result add(Instance instance, long number) {
        String refusal = refusalOf(instance);
        if (!refusal.isEmpty()) {
            return new Result.Refused(refusal);
        }
        ServiceTable.Member foreign = registry.find(instance.key());
        if (foreign != null) {
            registry.remove(foreign); // watchers see the replacement as one change
        }
        ServiceTable.Member member = new ServiceTable.Member(instance, sender, number, ledger.timeMs, "");
        registry.add(member, true);
        registry.renew(member, ledger.timeMs);
        changed(ledger, member);
        return new Result.Done();
    }

    private String refusalOf(Instance instance) {
        ServiceTable.Service service = registry.service(instance.key().service());
        if (registry.sizeOfSessions() >= Limits.INSTANCES_MAX) {
            return "limit instancesMax of " + Limits.INSTANCES_MAX + " reached";
        }
        if (service != null && service.sizeOfSessions() >= Limits.INSTANCES_PER_SERVICE_MAX) {
            return "limit instancesPerServiceMax of " + Limits.INSTANCES_PER_SERVICE_MAX + " reached for service "
                    + service.name;
        }
        return refusalOfOneMore();
    }

    private String refusalOfOneMore() {
        return registry.countOf(sender) < Limits.INSTANCES_PER_SESSION_MAX
                ? ""
                : "limit instancesPerSessionMax of " + Limits.INSTANCES_PER_SESSION_MAX + " reached for " + sender;
    }

    private Result deregister(RegistryCommand.Deregister command) {
        ServiceTable.Member there = registry.findOfSession(command.instance());
        if (there == null) {
            registry.raiseFloor(sender, command.number()); // the command may have overtaken the registration
            return new Result.Done();
        }
        if (!mayChange(there, command.number()) && !isLeftOver(there)) {
            return late(there, command.number());
        }
        take(there, command.number());
        remove(ledger, there, Removal.DEREGISTERED);
        return new Result.Done();
    }

    private Result setHealth(RegistryCommand.SetHealth command) {
        ServiceTable.Member there = registry.findOfSession(command.instance());
        if (there == null) {
            return new Result.NotApplicable();
        }
        if (!mayChange(there, command.number())) {
            return late(there, command.number());
        }
        return say(there, there.instance().withHealth(command.health()), command.number());
    }

    private Result renew(RegistryCommand.Renew command) {
        ServiceTable.Member there = registry.findOfSession(command.instance());
        if (there == null) {
            return new Result.NotApplicable();
        }
        if (!mayChange(there, command.number())) {
            return late(there, command.number());
        }
        return say(there, there.instance(), command.number());
    }

    /**
     * Whether the instance is a suspect left by an ended session. Any session may deregister it; only a new
     * registration brings it back.
     */
    private boolean isLeftOver(ServiceTable.Member there) {
        return there.instance().life() == Life.SESSION && !ledger.isAlive(there.session);
    }

    /** Applies an accepted command: the instance is as described, and was heard of. */
    private Result say(ServiceTable.Member there, Instance now, long number) {
        boolean changes = there.suspectMs != 0
                || !there.session.equals(sender)
                || !there.instance().equals(now);
        take(there, number);
        registry.change(there, now, ledger.timeMs);
        if (changes) {
            changed(ledger, there);
        }
        return new Result.Done();
    }

    private boolean mayChange(ServiceTable.Member there, long number) {
        return there.session.equals(sender)
                ? number > there.number
                : !ledger.isAlive(there.session) && !isLeftOver(there) && !registry.isBelowFloor(sender, number);
    }

    /** Answers a command that is not the newest: the newest one again is answered as before. */
    private Result late(ServiceTable.Member there, long number) {
        return there.session.equals(sender) && there.number == number ? new Result.Done() : new Result.NotApplicable();
    }

    /** Gives the instance to the sender, and notes the number of its command. */
    private void take(ServiceTable.Member member, long number) {
        if (!member.session.equals(sender)) {
            if (ledger.isAlive(member.session)) {
                registry.raiseFloor(member.session, member.number);
            }
            registry.handOver(member, sender);
        }
        member.number = number;
    }

    static void changed(Ledger ledger, ServiceTable.Member member) {
        member.changedIndex = ledger.index;
        changed(ledger, member.instance().key());
        ledger.emit(new Effect.Changed(new Change.InstanceChanged(member.info())));
    }

    private static void changed(Ledger ledger, InstanceKey key) {
        ServiceTable.Service service = ledger.registry.service(key.service());
        if (service != null) {
            service.changedIndex = ledger.index;
        }
    }

    static void remove(Ledger ledger, ServiceTable.Member member, Removal reason) {
        if (ledger.isAlive(member.session)) {
            ledger.registry.raiseFloor(member.session, member.number);
        }
        InstanceKey key = member.instance().key();
        ledger.registry.remove(member);
        changed(ledger, key);
        ledger.emit(new Effect.Changed(new Change.InstanceRemoved(key, reason)));
    }
}
