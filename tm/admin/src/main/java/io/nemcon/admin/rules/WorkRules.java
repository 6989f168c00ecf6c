package io.nemcon.admin.rules;

import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.RegistryAnswer.ServiceInfo;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import java.util.List;

/** The rules for the work of applications: their transactions, locks and services. */
public final class WorkRules {

    private WorkRules() {}

    /**
     * Returns one problem for all transactions that are overdue. Those that an operator has to decide are incidents.
     *
     * @param more whether there are unfinished transactions after these
     */
    public static List<Problem> transactions(List<TransactionInfo> oldest, boolean more, long nowMs) {
        List<TransactionInfo> stuck = oldest.stream()
                .filter(one -> one.outcome() != Outcome.FORGOTTEN
                        && one.sinceMs() != 0
                        && nowMs - one.sinceMs() > Rule.WAIT_MAX_MS)
                .toList();
        if (stuck.isEmpty()) {
            return List.of();
        }
        long inDoubt =
                stuck.stream().filter(one -> one.outcome() == Outcome.PENDING).count();
        List<String> applications = stuck.stream()
                .map(TransactionInfo::owner)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return List.of(new Problem(
                Rule.TRANSACTIONS_STUCK,
                "",
                "",
                (more ? "At least " : "")
                        + Plurals.count(stuck.size(), "transaction is stuck", "transactions are stuck"),
                inDoubt == 0
                        ? "The outcome is decided, but has not been carried out in every database."
                        : Plurals.count(inDoubt, "is", "are") + " in doubt until the last resource answers.",
                stuck.stream().mapToLong(TransactionInfo::sinceMs).min().orElseThrow(),
                applications.isEmpty() ? "unknown applications" : "application " + Phrases.some(applications),
                "See which databases they wait for"));
    }

    /** Returns the problem of a lock, if it has one. */
    public static List<Problem> lock(LockInfo lock, long nowMs) {
        if (lock.holders().isEmpty()
                || lock.waiters().isEmpty()
                || lock.waiters().get(0).ageMs() <= Rule.WAIT_MAX_MS) {
            return List.of();
        }
        String holder = lock.holders().get(0).name();
        return List.of(new Problem(
                Rule.LOCK_WAIT,
                lock.lock().value(),
                "",
                Plurals.count(lock.waiterCount(), "request waits", "requests wait") + " for lock " + lock.lock(),
                "The lock is held by " + holder + ".",
                nowMs - lock.waiters().get(0).ageMs(),
                "application " + lock.waiters().get(0).name(),
                "Look in the holder's log whether it still works, and release the lock if it hangs"));
    }

    /** Returns the problem of a service, if it has one. */
    public static List<Problem> service(ServiceInfo service) {
        if (service.up() > 0 && service.suspect() == 0) {
            return List.of();
        }
        String name = service.service().value();
        boolean down = service.up() == 0;
        return List.of(new Problem(
                down ? Rule.SERVICE_DOWN : Rule.SERVICE_SUSPECT,
                name,
                "",
                down ? "No instance of " + name + " is up" : "Instances of " + name + " stopped sending heartbeats",
                down
                        ? Plurals.count(service.instances(), "instance is", "instances are") + " registered."
                        : service.suspect() + " of " + service.instances()
                                + " stopped at the same time as many others, so the network may be to blame.",
                0,
                "service " + name,
                "See its instances"));
    }
}
