package io.nemcon.spring.boot.transaction;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.boot.joined.BoundResource;
import jakarta.transaction.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Takes the place of a local transaction manager of the application. All of these share Nemcon's transactions, and each
 * keeps what Spring does for its outermost method. Thread-safe.
 *
 * <table>
 *   <caption>A method of this manager, called from one of another manager</caption>
 *   <tr><th>the caller's transaction<th>the method
 *   <tr><td>may write, or both only read<td>takes part in it, with its own entity manager and isolation level
 *   <tr><td>is read-only, and the method is not<td>begins a transaction, as it does without Nemcon
 *   <tr><td>was begun while one of this manager was suspended<td>is refused, unless it asks for a new transaction
 * </table>
 */
@SuppressWarnings("serial") // like its superclass
final class JoinedManager extends SpringTransactionManager {

    private final transient List<Member> members;
    private final transient List<Member> all;
    private final transient OpenMethods methods;

    /** The transactions that methods have begun although Spring takes them for participants. */
    private final transient Set<Transaction> ownTransactions = ConcurrentHashMap.newKeySet();

    /**
     * @param members several only in place of a chain of managers
     * @param all the members of all joined managers, to which more may be added
     */
    JoinedManager(
            Nemcon nemcon, ListableBeanFactory beans, List<Member> members, List<Member> all, OpenMethods methods) {
        super(nemcon, beans);
        this.members = members;
        this.all = all;
        this.methods = methods;
    }

    List<Member> members() {
        return members;
    }

    /** Takes over the settings that do not contradict a shared transaction. */
    void copySettingsOf(AbstractPlatformTransactionManager local) {
        setDefaultTimeout(local.getDefaultTimeout());
        setNestedTransactionAllowed(local.isNestedTransactionAllowed());
        setFailEarlyOnGlobalRollbackOnly(local.isFailEarlyOnGlobalRollbackOnly());
        setRollbackOnCommitFailure(local.isRollbackOnCommitFailure());
        setTransactionExecutionListeners(local.getTransactionExecutionListeners());
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        if (definition.getPropagationBehavior() != TransactionDefinition.PROPAGATION_REQUIRES_NEW) {
            refuseIfDisplaced();
        }
        super.doBegin(transaction, definition);
    }

    private void refuseIfDisplaced() {
        for (Member displaced : methods.displaced()) {
            if (members.stream().anyMatch(own -> own.identity() == displaced.identity())) {
                throw new IllegalTransactionStateException(refusalOf(displaced));
            }
        }
    }

    private static String refusalOf(Member displaced) {
        return "The transaction of '" + displaced.manager()
                + "' was suspended by a method of another transaction manager with"
                + " REQUIRES_NEW or NOT_SUPPORTED, so work in its database would not be part of it. Move that work out of the"
                + " method, or give it a method of '" + displaced.manager() + "' with REQUIRES_NEW.";
    }

    @Override
    protected void methodBegins(DefaultTransactionStatus status, TransactionDefinition definition) {
        super.methodBegins(status, definition);
        Transaction transaction = status.hasTransaction() ? current() : null;
        if (transaction == null || status.isNewTransaction()) {
            enter(members, status, definition, transaction);
            return;
        }
        refuseIfDisplaced();
        List<Member> inside = methods.membersIn(transaction);
        List<Member> entering = members.stream()
                .filter(member -> inside.stream().noneMatch(other -> other.identity() == member.identity()))
                .toList();
        if (entering.isEmpty()) {
            return;
        }
        if (!definition.isReadOnly() && control().settings().readOnly()) {
            DefaultTransactionDefinition own = new DefaultTransactionDefinition(definition);
            own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            MethodScope.of(status).ownTransaction = getTransaction(own);
            ownTransactions.add(Objects.requireNonNull(current()));
            return;
        }
        try {
            if (!inside.isEmpty()) {
                entering.forEach(member -> member.route(MethodScope.of(status)));
                applyIsolation(definition.getIsolationLevel(), inside, entering, MethodScope.of(status));
                String outer = String.valueOf(TransactionSynchronizationManager.getCurrentTransactionName());
                watchMovedCommit(outer, status, definition);
            }
            enter(entering, status, definition, transaction);
        } catch (RuntimeException failed) {
            MethodScope.of(status).end(false);
            throw failed;
        }
    }

    private void enter(
            List<Member> entering,
            DefaultTransactionStatus status,
            TransactionDefinition definition,
            @Nullable Transaction transaction) {
        Runnable leave = methods.add(new OpenMethods.Frame(entering, status, transaction));
        MethodScope.of(status).atEnd(succeeded -> leave.run());
        Consumer<BoundResource> owner = MethodScope.ownerFor(status);
        if (transaction != null) {
            all.forEach(member -> member.bind(owner));
            entering.forEach(member -> member.beginMethod(status, definition));
        }
        if (status.isNewSynchronization()) {
            methods.displaced().forEach(member -> member.block(refusalOf(member), members, owner));
        }
    }

    /** Each database gets the level of the method that uses it first, and keeps it until the transaction ends. */
    private void applyIsolation(int wanted, List<Member> inside, List<Member> entering, MethodScope scope) {
        TransactionControl control = control();
        BranchSettings outer = control.settings();
        if (wanted != outer.isolation()) {
            inside.forEach(Member::connect);
            control.configure(new BranchSettings(wanted, outer.readOnly()));
            scope.atEnd(succeeded -> control.configure(outer));
        }
        if (wanted == TransactionDefinition.ISOLATION_DEFAULT) {
            return;
        }
        for (Member member : entering) {
            Integer level = member.connect();
            if (level != null && level < wanted) {
                throw new IllegalTransactionStateException(
                        "A method of '" + member.manager() + "' asks for a higher isolation"
                                + " level than that with which this transaction has already used its database. Give the earlier"
                                + " method the same level, or give this one the propagation REQUIRES_NEW.");
            }
        }
    }

    /** Each member binds the tenant of its own unit. */
    @Override
    void bindTenantOfPrimaryUnit(DefaultTransactionStatus status) {}

    @Override
    protected void prepareForCommit(DefaultTransactionStatus status) {
        TransactionStatus own = MethodScope.of(status).ownTransaction;
        if (own == null) {
            super.prepareForCommit(status);
        } else {
            forgetOwnTransaction();
            commit(own);
        }
    }

    @Override
    protected void doSetRollbackOnly(DefaultTransactionStatus status) {
        TransactionStatus own = MethodScope.of(status).ownTransaction;
        if (own == null) {
            super.doSetRollbackOnly(status);
        } else if (!own.isCompleted()) {
            forgetOwnTransaction();
            rollback(own);
        }
    }

    private void forgetOwnTransaction() {
        Optional.ofNullable(current()).ifPresent(ownTransactions::remove);
    }

    /** Spring would roll a participant's transaction back without an exception. */
    @Override
    protected boolean shouldCommitOnGlobalRollbackOnly() {
        Transaction current = current();
        return super.shouldCommitOnGlobalRollbackOnly() || current != null && ownTransactions.contains(current);
    }
}
