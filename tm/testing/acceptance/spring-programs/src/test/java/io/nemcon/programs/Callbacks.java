package io.nemcon.programs;

import io.nemcon.programs.Program.Method;
import io.nemcon.programs.Program.Rule;
import io.nemcon.programs.Program.Work;
import io.nemcon.programs.Transactions.Local;
import io.nemcon.programs.Transactions.Shared;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The work of a program that registers callbacks, and what those do. */
final class Callbacks {

    private final Run run;
    private final Transactions transactions;

    /** The entity that each transaction has loaded last. */
    private final Map<Local, Item> loaded = new HashMap<>();

    Callbacks(Run run) {
        this.run = run;
        this.transactions = run.transactions;
    }

    void onLoaded(Item item, Local local) {
        loaded.put(local, item);
    }

    void run(Work work) {
        Method owner = transactions.place.synchronization();
        Local local = owner == null ? null : transactions.local(owner.database());
        Shared shared = transactions.place.shared();
        if (local == null || local.method != owner || local.shared != shared) {
            if (shared != null && work.id() % 5 == 0) {
                run.reach(Difference.OUTSIDE_OF_METHODS, shared);
            }
            return;
        }
        switch (work.action()) {
            case EVENT -> run.site.context.publishEvent(new Application.Event(phase -> onEvent(work, local, phase)));
            case BUFFERED_INSERT -> buffer(work, local);
            case CALLBACKS -> TransactionSynchronizationManager.registerSynchronization(new Recorder(work, local));
            default ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        throw new ArithmeticException();
                    }
                });
        }
    }

    private JdbcTemplate jdbc(Local local) {
        return run.site.access(transactions.managerOf(local.database)).jdbc();
    }

    private void onEvent(Work work, Local local, TransactionPhase phase) {
        if (phase == TransactionPhase.BEFORE_COMMIT) {
            run.seen.add(work.id() + " " + phase);
        } else {
            afterEnd(local, () -> work.id() + " " + phase + " " + writeNote(work, local));
        }
    }

    /** Writes in a transaction of its own, as such a listener has to. */
    private Object writeNote(Work work, Local local) {
        Method own = new Method(
                work.id(),
                local.database,
                Propagation.REQUIRES_NEW,
                Isolation.DEFAULT,
                false,
                -1,
                Rule.DEFAULT,
                false,
                List.of());
        Integer key = Application.KEY.get();
        Application.KEY.set(local.database);
        try {
            return run.intercept(own, () -> jdbc(local).update("insert into note values (?, 0)", work.id()));
        } catch (Exception failure) {
            return Run.nameOf(failure);
        } finally {
            Application.KEY.set(key);
        }
    }

    /** Notes the call of a callback after the commit or rollback. */
    private void afterEnd(Local local, Supplier<String> callback) {
        String event;
        try {
            event = callback.get();
        } catch (RuntimeException failure) {
            event = "a callback throws " + Run.nameOf(failure);
        }
        if (local.endsEarly()) {
            run.seen.reached.add(Difference.LATE_CALLBACKS);
        } else if (!local.shared.hasCommittedPart) {
            run.seen.add(event);
        }
        run.seen
                .lateEvents
                .computeIfAbsent(local.shared.number, number -> new ArrayList<>())
                .add(event);
    }

    private void buffer(Work work, Local local) {
        Difference difference = transactions.ofUse(local.database, false, false);
        if (difference != null) {
            run.reach(difference, local.shared);
            return;
        }
        String key = "buffer " + local.database;
        if (!TransactionSynchronizationManager.hasResource(key)) {
            Buffer buffer = new Buffer(key, local);
            buffer.resume();
            TransactionSynchronizationManager.registerSynchronization(buffer);
        }
        ((Buffer) TransactionSynchronizationManager.getResource(key)).ids.add(work.id());
        local.shared.stamps.add(work.id());
    }

    private final class Buffer implements TransactionSynchronization {

        private final String key;
        private final Local local;
        private final List<Integer> ids = new ArrayList<>();

        Buffer(String key, Local local) {
            this.key = key;
            this.local = local;
        }

        @Override
        public void suspend() {
            TransactionSynchronizationManager.unbindResource(key);
        }

        @Override
        public void resume() {
            TransactionSynchronizationManager.bindResource(key, this);
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            ids.forEach(id -> jdbc(local).update("insert into item (id, stamp) values (?, ?)", id, id));
        }

        @Override
        public void afterCompletion(int status) {
            afterEnd(local, () -> ids + " unbinds " + (TransactionSynchronizationManager.unbindResource(key) == this));
        }
    }

    private final class Recorder implements TransactionSynchronization {

        private final Work work;
        private final Local local;

        Recorder(Work work, Local local) {
            this.work = work;
            this.local = local;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            run.seen.add(work.id() + " beforeCommit " + readOnly);
        }

        @Override
        public void beforeCompletion() {
            run.seen.add(work.id() + " beforeCompletion");
        }

        /** A request of a service has ended by then, and its open-in-view with it. */
        @Override
        public void afterCommit() {
            Item item = local.endsEarly() && run.program.entry().hasView() ? null : loaded.get(local);
            afterEnd(local, () -> work.id() + " afterCommit" + (item == null ? "" : " loads " + item.tags.size()));
        }

        @Override
        public void afterCompletion(int status) {
            afterEnd(local, () -> work.id() + " afterCompletion " + status);
        }
    }
}
