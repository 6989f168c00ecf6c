package io.nemcon.programs;

import static io.nemcon.programs.Program.Action.*;
import static org.springframework.transaction.annotation.Propagation.*;

import io.nemcon.programs.Program.Action;
import io.nemcon.programs.Program.Method;
import io.nemcon.programs.Program.Stack;
import io.nemcon.programs.Program.Work;
import io.nemcon.programs.Transactions.Local;
import io.nemcon.programs.Transactions.Shared;
import jakarta.persistence.EntityManager;
import jakarta.persistence.TransactionRequiredException;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Does the work of a program. It leaves out work that would wait for the program's own locks, or that a library would
 * drop, even without the starter. */
final class Actions {

    private static final Set<Action> BY_MYBATIS = EnumSet.range(MYBATIS_READ, CACHED_UPDATE);
    private static final Set<Action> BY_JPA = EnumSet.range(JPA_FIND, JPA_OWN_COMMIT);
    private static final Set<Action> WITH_CALLBACKS =
            EnumSet.of(CALLBACKS, EVENT, BUFFERED_INSERT, THROW_BEFORE_COMMIT);
    private static final Set<Action> UPDATES = EnumSet.of(
            UPDATE,
            UPDATE_BY_FUNCTION,
            UPDATE_IN_WITH,
            MYBATIS_UPDATE,
            MYBATIS_BATCH,
            CACHED_UPDATE,
            JPA_CHANGE,
            DUPLICATE_KEY);
    private static final Set<Action> INSERTS = EnumSet.of(INSERT, JPA_PERSIST, JPA_OWN_COMMIT);
    private static final List<String> LEVELS =
            List.of("read uncommitted", "read committed", "repeatable read", "serializable");

    /** @param local null if it was loaded outside of transactions */
    private record Loaded(Item item, int database, Local local) {}

    private final Run run;
    private final Transactions transactions;
    private final Callbacks callbacks;
    private final Set<Method> askedForRollback = new HashSet<>();

    /** With open-in-view, any later transaction may write a changed entity, and would then wait for a suspended one. */
    private final boolean mayFlushAnywhere;

    private Loaded last;
    boolean hasUsedCache;

    Actions(Run run) {
        this.run = run;
        this.transactions = run.transactions;
        this.callbacks = new Callbacks(run);
        Program program = run.program;
        this.mayFlushAnywhere = program.entry().hasView()
                && program.methods()
                        .anyMatch(method -> method.propagation() == REQUIRES_NEW
                                || method.propagation() == NOT_SUPPORTED
                                || (program.stack() == Stack.JOINED && method.readOnly()));
    }

    void beginRequest() {
        last = null;
    }

    /** With open-in-view, a method uses the database even if it has no work. */
    void beginMethod(Method method, Local begun) {
        if (begun != null && run.program.entry().hasView()) {
            Difference difference = transactions.ofUse(begun.database, true, false);
            if (difference != null) {
                run.reach(difference, begun.shared);
            }
        }
    }

    boolean hasAskedForRollback(Method method) {
        return askedForRollback.contains(method);
    }

    void run(Work work) throws Exception {
        Action action = work.action();
        boolean usesPrimary = BY_MYBATIS.contains(action) && run.program.stack() == Stack.JOINED;
        int database = transactions.databaseOf(usesPrimary ? 0 : work.database());
        Local local = transactions.local(database);
        if (WITH_CALLBACKS.contains(action)) {
            callbacks.run(work);
            return;
        }
        switch (action) {
            case THROW_UNCHECKED -> throw new ArithmeticException();
            case THROW_CHECKED -> throw new IOException();
            case SET_ROLLBACK_ONLY -> setRollbackOnly();
            case JPA_CHANGE_EARLIER_ENTITY -> changeEarlierEntity(work);
            case OUTLAST_TIMEOUT -> outlastTimeout(database, local);
            case SHOW_SPRINGS_STATE -> showState(work);
            default -> useDatabase(work, database, local);
        }
    }

    private void setRollbackOnly() {
        Method method = transactions.place.method();
        if (method != null && transactions.local(method.database()) != null) {
            TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            askedForRollback.add(method);
        }
    }

    private void showState(Work work) {
        Method method = transactions.place.synchronization();
        if (method != null && transactions.local(method.database()) != null && transactions.place.shared() != null) {
            run.seen.add(work.id() + " is in " + TransactionSynchronizationManager.getCurrentTransactionName() + " "
                    + TransactionSynchronizationManager.isCurrentTransactionReadOnly() + " "
                    + TransactionSynchronizationManager.getCurrentTransactionIsolationLevel());
        }
    }

    private void outlastTimeout(int database, Local local) throws Exception {
        if (local != null && local.method.timeout() == Generator.SHORT_TIMEOUT && run.seen.end == null) {
            run.reach(Difference.TIMEOUT, () -> jdbc(database).queryForList("select pg_sleep(20)"));
        }
    }

    private void changeEarlierEntity(Work work) {
        if (last == null || mayFlushAnywhere) {
            return;
        }
        Local writer = run.program.entry().hasView() ? transactions.local(last.database()) : last.local();
        if (writer != null && !writer.ended) {
            String row = last.database() + " item " + last.item().id;
            if (transactions.isLocked(row, writer) || transactions.isHidden(row, writer.shared)) {
                return;
            }
            transactions.noteWrite(row, work.id(), writer, writer.shared);
        }
        last.item().stamp = work.id();
    }

    private void useDatabase(Work work, int database, Local local) throws Exception {
        Action action = work.action();
        Shared shared = transactions.place.shared();
        String row = database
                + (action == CACHED_READ || action == CACHED_UPDATE ? " price " : " item ")
                + (INSERTS.contains(action) ? work.id() : work.row());
        boolean changesUnmanaged =
                (action == JPA_CHANGE || action == JPA_PERSIST) && (local == null || local.method.readOnly());
        Method owner = transactions.place.synchronization();
        boolean dropsEntity = action == JPA_PERSIST && local == null && shared == null && owner != null;
        boolean dropsBatch = action == MYBATIS_BATCH && owner != null && transactions.local(owner.database()) == null;
        if (UPDATES.contains(action) && transactions.isLocked(row, local)
                || changesUnmanaged && mayFlushAnywhere
                || dropsBatch
                || dropsEntity) {
            return;
        }
        Difference difference = differenceOf(action, row, database, local);
        if (difference == Difference.OWN_COMMIT) {
            run.reach(difference, () -> perform(work, database, local));
            return;
        } else if (difference != null) {
            run.reach(difference, shared);
            checkIsolation(database, local);
            return;
        }
        if ((UPDATES.contains(action) || INSERTS.contains(action)) && !changesUnmanaged) {
            transactions.noteWrite(row, work.id(), local, shared);
        }
        if (local != null) {
            local.usedJpa |= BY_JPA.contains(action);
        }
        try {
            run.seen.add(work.id() + " gives " + perform(work, database, local));
        } catch (RuntimeException failure) {
            run.seen.add(work.id() + " throws " + Run.nameOf(failure));
            if (shared != null && !(failure instanceof TransactionRequiredException)) {
                shared.spoiled = Difference.CAUGHT_SQL_ERROR;
            }
            throw failure;
        }
    }

    private Difference differenceOf(Action action, String row, int database, Local local) {
        Shared shared = transactions.place.shared();
        Difference ofUse = transactions.ofUse(database, BY_JPA.contains(action), action == READ);
        if (ofUse != null) {
            return ofUse;
        } else if (BY_MYBATIS.contains(action) && transactions.isSuspendedInsideOtherManager()) {
            return Difference.SUSPENDED_SESSION;
        } else if (transactions.isHidden(row, shared)) {
            return Difference.UNCOMMITTED_WORK;
        } else if (action == JPA_OWN_COMMIT && shared != null) {
            return Difference.OWN_COMMIT;
        }
        boolean seesOtherRows = transactions.isLocked(row, null)
                || local != null
                        && (local.isolation().value() > 2
                                || transactions.databaseOf(database) != transactions.place.key()
                                        && run.program.stack().hasRouter());
        return action == JPA_CHANGE_COPY && seesOtherRows ? Difference.OWN_ENTITY_MANAGER : null;
    }

    /** Even where the level differs, a method never runs at a lower one than it has asked for. */
    private void checkIsolation(int database, Local local) {
        if (local != null && run.seen.end == Difference.ISOLATION) {
            String level = jdbc(database).queryForObject("show transaction_isolation", String.class);
            String wanted = local.isolation().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            if (LEVELS.indexOf(level) < LEVELS.indexOf(wanted) && local.method.isolation() == local.isolation()) {
                run.seen.faults.add("method " + local.method.id() + " runs at " + level);
            }
        }
    }

    private JdbcTemplate jdbc(int database) {
        return run.site.access(transactions.managerOf(database)).jdbc();
    }

    private Object perform(Work work, int database, Local local) {
        JdbcTemplate jdbc = jdbc(database);
        Mappers.Items items = run.site.myBatis.getMapper(Mappers.Items.class);
        Mappers.Prices prices = run.site.myBatis.getMapper(Mappers.Prices.class);
        hasUsedCache |= work.action() == CACHED_READ || work.action() == CACHED_UPDATE;
        return switch (work.action()) {
            case READ -> jdbc.queryForObject("select stamp from item where id = ?", int.class, work.row());
            case UPDATE ->
                jdbc.update("update item set stamp = ?, version = version + 1 where id = ?", work.id(), work.row());
            case UPDATE_BY_FUNCTION -> jdbc.queryForObject("select stamp_item(?, ?)", int.class, work.id(), work.row());
            case UPDATE_IN_WITH ->
                jdbc.queryForObject(
                        "with changed as (update item set stamp = ?, version = version + 1 where id = ? returning id)"
                                + " select id from changed",
                        int.class,
                        work.id(),
                        work.row());
            case INSERT -> jdbc.update("insert into item (id, stamp) values (?, ?)", work.id(), work.id());
            case DUPLICATE_KEY -> jdbc.update("insert into item (id, stamp) values (?, ?)", work.row(), work.id());
            case SHOW_ISOLATION -> jdbc.queryForObject("show transaction_isolation", String.class);
            case MYBATIS_READ -> items.read(work.row());
            case MYBATIS_UPDATE -> items.write(work.row(), work.id());
            case MYBATIS_BATCH ->
                run.site.myBatisBatches.getMapper(Mappers.Items.class).write(work.row(), work.id());
            case CACHED_READ -> prices.read(work.row());
            case CACHED_UPDATE -> prices.write(work.row(), work.id());
            default -> performByJpa(work, database, local);
        };
    }

    private Object performByJpa(Work work, int database, Local local) {
        Site.Access access = run.site.access(transactions.managerOf(database));
        EntityManager entities = access.entities();
        switch (work.action()) {
            case JPA_PERSIST -> entities.persist(new Item(work.id()));
            case JPA_FLUSH -> entities.flush();
            case JPA_CHANGE_COPY -> {
                Item copy;
                try (EntityManager own = access.unit().createEntityManager()) {
                    copy = own.find(Item.class, work.row());
                }
                copy.stamp = work.id();
            }
            case JPA_OWN_COMMIT -> {
                try (EntityManager own = access.unit().createEntityManager()) {
                    own.getTransaction().begin();
                    own.persist(new Item(work.id()));
                    own.getTransaction().commit();
                }
            }
            default -> {
                return load(work, entities, database, local);
            }
        }
        return "nothing";
    }

    private Object load(Work work, EntityManager entities, int database, Local local) {
        Item item = work.action() == JPA_QUERY
                ? entities.createQuery("select i from Item i where i.id = :id", Item.class)
                        .setParameter("id", work.row())
                        .getSingleResult()
                : entities.find(Item.class, work.row());
        boolean isSame = last != null && last.item() == item;
        last = new Loaded(item, database, local);
        callbacks.onLoaded(item, local);
        boolean isManaged = transactions.place.synchronization() != null
                || run.program.entry().hasView();
        String result = item.stamp
                + (isSame ? " again" : "")
                + (work.action() == JPA_LOAD_LAZILY && isManaged ? " " + item.tags.size() : "");
        if (work.action() == JPA_CHANGE) {
            item.stamp = work.id();
        }
        return result;
    }
}
