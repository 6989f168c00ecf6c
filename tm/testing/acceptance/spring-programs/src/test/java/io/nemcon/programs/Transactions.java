package io.nemcon.programs;

import static org.springframework.transaction.annotation.Propagation.*;

import io.nemcon.programs.Program.Method;
import io.nemcon.programs.Program.Stack;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;

/**
 * Follows a running program, to tell when it reaches a {@link Difference}. It knows the rules of propagation, and asks
 * neither Spring nor Nemcon, so both runs of a program reach a difference at the same step.
 */
final class Transactions {

    /** A transaction as the starter runs it. */
    static final class Shared {
        final int number;
        final boolean surrounds;
        final Set<Integer> stamps = new HashSet<>();
        final Map<Integer, Branch> branches = new HashMap<>();

        /** The method that has begun it; null if it surrounds the entry point. */
        Local first;

        /** Whether some of its work is committed by now without the starter. */
        boolean hasCommittedPart;

        /** What differs if the program goes on after a failure in it; null if there was none. */
        Difference spoiled;

        /** The transaction that Spring alone has marked for rollback; null if there is none. */
        Local marked;

        int savepoints;
        boolean ended;

        Shared(int number, boolean surrounds) {
            this.number = number;
            this.surrounds = surrounds;
        }
    }

    /** A transaction as Spring alone runs it. */
    static final class Local {
        final Method method;
        final Shared shared;
        final int database;
        boolean usedJpa;
        boolean ended;

        Local(Method method, Shared shared, int database) {
            this.method = method;
            this.shared = shared;
            this.database = database;
        }

        boolean endsEarly() {
            return shared.first != this;
        }

        Isolation isolation() {
            return method.isolation() == Isolation.DEFAULT ? Isolation.READ_COMMITTED : method.isolation();
        }
    }

    /** @param user null for a statement outside of methods */
    private record Branch(Isolation isolation, Local user, boolean isIdle) {}

    /**
     * @param writer null if the statement commits by itself without the starter
     * @param followsOther whether an earlier part of the shared transaction has written the row too
     */
    private record Write(Local writer, Shared shared, boolean followsOther) {}

    /**
     * Where the program is.
     *
     * @param locals the transaction of each manager
     * @param synchronization the method that has begun Spring's synchronization without the starter
     * @param method the innermost transactional method
     * @param key the routing key
     */
    record Place(Map<Integer, Local> locals, Shared shared, Method synchronization, Method method, int key) {}

    private final Program program;
    private final Map<String, Write> writes = new HashMap<>();

    /** The database to which a method without a transaction, or open-in-view, has connected without the starter. */
    private final Map<Object, Integer> heldConnections = new HashMap<>();

    /** The databases for which open-in-view has begun a transaction in a method of another manager, without the starter. */
    private final Set<Integer> enlistedViews = new HashSet<>();

    private int sharedCount;

    Place place;

    Transactions(Program program) {
        this.program = program;
        // Spring Boot gives listeners no transaction manager if the application has its own.
        boolean surrounds = program.entry().surrounds()
                && !(program.stack() == Stack.JOINED && program.entry() == Program.Entry.LISTENER);
        place = new Place(Map.of(), surrounds ? new Shared(++sharedCount, true) : null, null, null, 0);
    }

    int managerOf(int database) {
        return program.stack() == Stack.JOINED ? database : 0;
    }

    Local local(int database) {
        return place.locals().get(managerOf(database));
    }

    // ---- methods

    /** Returns the difference that calling this method is; null if it is none. */
    Difference ofCall(Method method) {
        Local local = local(method.database());
        Propagation propagation = method.propagation();
        if (propagation == null || place.shared() == null && local == null) {
            return null;
        } else if (local != null && local.shared != place.shared()) {
            return propagation == REQUIRES_NEW ? null : Difference.SUSPENDED_MANAGER;
        } else if (local != null) {
            return propagation == NESTED && program.stack().hasJpa ? Difference.SAVEPOINTS : null;
        }
        Method owner = place.synchronization();
        if (propagation == NOT_SUPPORTED && owner != null && local(owner.database()) == null) {
            return Difference.NOT_SUPPORTED;
        }
        return propagation == NEVER
                ? Difference.NEVER
                : propagation == MANDATORY ? Difference.OUTSIDE_OF_METHODS : null;
    }

    /** Returns the transaction that the method begins without the starter; null if it begins none. */
    Local enter(Method method) {
        int manager = managerOf(method.database());
        Propagation propagation = method.propagation();
        Map<Integer, Local> locals = new HashMap<>(place.locals());
        Shared shared = place.shared();
        Method synchronization = place.synchronization();
        Local begun = null;
        if (propagation == REQUIRES_NEW
                || !locals.containsKey(manager) && (propagation == REQUIRED || propagation == NESTED)) {
            if (shared == null || propagation == REQUIRES_NEW || isReadOnly(shared) && !method.readOnly()) {
                shared = new Shared(++sharedCount, false);
            }
            begun = new Local(method, shared, method.database());
            shared.first = shared.first == null && !shared.surrounds ? begun : shared.first;
            locals.put(manager, begun);
            synchronization = method;
        } else if (propagation == NOT_SUPPORTED) {
            synchronization = locals.remove(manager) != null || synchronization == null ? method : synchronization;
            shared = null;
        } else if (propagation != null && synchronization == null) {
            synchronization = method;
        }
        place = new Place(
                locals, shared, synchronization, propagation == null ? place.method() : method, method.database());
        return begun;
    }

    private static boolean isReadOnly(Shared shared) {
        return shared.first != null && shared.first.method.readOnly();
    }

    // ---- work

    /** Returns the database that a statement reaches without the starter. */
    int databaseOf(int named) {
        if (!program.stack().hasRouter()) {
            return named;
        }
        return local(0) == null ? place.key() : local(0).database;
    }

    /** Whether the starter has suspended the shared transaction, while another manager's would go on without it. */
    boolean isSuspendedInsideOtherManager() {
        return place.shared() == null && !place.locals().isEmpty();
    }

    /** Returns the difference that using this database here is; null if it is none. */
    Difference ofUse(int database, boolean byJpa, boolean isPlainQuery) {
        Local local = local(database);
        Shared shared = place.shared();
        boolean enlistsView = byJpa
                && local == null
                && program.entry().hasView()
                && !place.locals().isEmpty();
        if (local != null && local.shared != shared) {
            return Difference.SUSPENDED_MANAGER;
        } else if (enlistedViews.contains(database)) {
            return Difference.OUTSIDE_OF_METHODS;
        } else if (program.stack().hasRouter() && isSwitched(local, database, byJpa)) {
            return Difference.ROUTING;
        } else if (shared == null) {
            return enlistsView ? Difference.SUSPENDED_VIEW : null;
        } else if (local == null && shared.first != null && !hasDefaults(shared.first.method)) {
            return Difference.OUTSIDE_OF_METHODS;
        }
        if (enlistsView) {
            enlistedViews.add(database);
            shared.hasCommittedPart = true;
        }
        Isolation wanted = local == null ? Isolation.READ_COMMITTED : local.isolation();
        Branch branch = shared.branches.get(database);
        if (branch != null && branch.user() != local && !fits(branch, wanted, shared)) {
            return Difference.ISOLATION;
        }
        boolean isIdle = isPlainQuery
                && shared.savepoints == 0
                && wanted == Isolation.READ_COMMITTED
                && (branch == null || branch.isIdle());
        shared.branches.put(database, new Branch(wanted, local, isIdle));
        return null;
    }

    private static boolean hasDefaults(Method method) {
        return !method.readOnly() && method.isolation() == Isolation.DEFAULT;
    }

    private static boolean fits(Branch branch, Isolation wanted, Shared shared) {
        return branch.isolation() == Isolation.READ_COMMITTED
                && (wanted == Isolation.READ_COMMITTED || branch.isIdle() && shared.surrounds);
    }

    /** A branch that has a savepoint is kept. */
    void keepBranches() {
        if (place.shared() != null) {
            place.shared()
                    .branches
                    .replaceAll((database, branch) -> new Branch(branch.isolation(), branch.user(), false));
        }
    }

    private boolean isSwitched(Local local, int database, boolean byJpa) {
        if (program.entry().hasView() && (byJpa || local != null) && holds(program, database)) {
            return true;
        }
        if (local != null) {
            return !program.stack().hasJpa && database != place.key();
        }
        return place.synchronization() != null && holds(place.synchronization(), database);
    }

    /** Notes that this holder uses the database, and returns whether it has a connection to another one. */
    boolean holds(Object holder, int database) {
        return heldConnections.computeIfAbsent(holder, none -> database) != database;
    }

    /** Whether a transaction other than this one has locked the row without the starter. */
    boolean isLocked(String row, Local user) {
        Write write = writes.get(row);
        return write != null && write.writer() != null && !write.writer().ended && write.writer() != user;
    }

    /** Whether the row is committed without the starter, and locked by another transaction than this one with it. */
    boolean isHidden(String row, Shared user) {
        Write write = writes.get(row);
        return write != null
                && !write.shared().ended
                && write.shared() != user
                && (write.writer() == null || write.writer().ended || write.followsOther());
    }

    void noteWrite(String row, int stamp, Local writer, Shared shared) {
        if (shared == null) {
            return;
        }
        Write before = writes.get(row);
        boolean followsOther =
                before != null && before.shared() == shared && (before.writer() != writer || before.followsOther());
        writes.put(row, new Write(writer, shared, followsOther));
        shared.stamps.add(stamp);
        shared.hasCommittedPart |= writer == null;
    }
}
