package io.nemcon.spring.transaction;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.scope.JtaUnit;
import io.nemcon.spring.scope.Scope;
import io.nemcon.spring.transaction.OutermostMethods.Coverage;
import jakarta.transaction.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Takes the place of a local transaction manager of the application. All of these share Nemcon's transactions, and each
 * keeps what Spring does for its outermost method. Thread-safe.
 *
 * <table>
 *   <caption>A method of this manager, called from one of another manager</caption>
 *   <tr><th>the caller's transaction<th>the method
 *   <tr><td>may write, or both only read<td>takes part in it, as one of the {@link OutermostMethods}
 *   <tr><td>is read-only, and the method is not<td>begins a transaction, as it does without Nemcon
 *   <tr><td>was begun while one of this manager was suspended<td>is refused, unless it asks for a new transaction
 * </table>
 */
@SuppressWarnings("serial") // like its superclass
final class JoinedManager extends SpringTransactionManager {

    private final transient List<Member> members;
    private final transient OpenMethods methods;

    /** The transactions that methods have begun although Spring takes them for participants. */
    private final transient Set<Transaction> ownTransactions = ConcurrentHashMap.newKeySet();

    /** @param members several only in place of a chain of managers */
    JoinedManager(Nemcon nemcon, ListableBeanFactory beans, List<Member> members, OpenMethods methods) {
        super(nemcon, beans);
        this.members = members;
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
        afterPropertiesSet();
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
    boolean hasJpa() {
        return members.stream().anyMatch(member -> !member.units().isEmpty());
    }

    @Override
    boolean isOutermost(int propagation) {
        Transaction transaction = current();
        List<Member> inside = transaction == null ? List.of() : methods.membersIn(transaction);
        return inside.isEmpty()
                ? super.isOutermost(propagation)
                : propagation != TransactionDefinition.PROPAGATION_SUPPORTS
                        && !entering(inside).isEmpty();
    }

    private List<Member> entering(List<Member> inside) {
        return members.stream()
                .filter(member -> inside.stream().noneMatch(other -> other.identity() == member.identity()))
                .toList();
    }

    @Override
    void methodBegins(DefaultTransactionStatus status, TransactionDefinition definition) {
        Transaction transaction = status.hasTransaction() ? current() : null;
        if (transaction != null && !status.isNewTransaction()) {
            refuseIfDisplaced();
        }
        if (transaction == null) {
            methods.add(new OpenMethods.Frame(members, status, null));
        } else if (!isOutermost(definition.getPropagationBehavior())) {
            participate();
        } else if (!definition.isReadOnly() && control().settings().readOnly()) {
            beginOwnTransaction(status, definition);
        } else {
            enter(transaction, status, definition);
        }
        if (status.isNewSynchronization()) {
            methods.displaced()
                    .forEach(member -> member.block(refusalOf(member), members, MethodScope.ownerFor(status)));
        }
    }

    private void beginOwnTransaction(DefaultTransactionStatus status, TransactionDefinition definition) {
        DefaultTransactionDefinition own = new DefaultTransactionDefinition(definition);
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        MethodScope.of(status).ownTransaction = getTransaction(own);
        ownTransactions.add(Objects.requireNonNull(current()));
    }

    /** The first method of a transaction also covers the routers and the units that have no manager. */
    private void enter(Transaction transaction, DefaultTransactionStatus status, TransactionDefinition definition) {
        List<Member> inside = methods.membersIn(transaction);
        List<Member> entering = entering(inside);
        Coverage all = everything();
        Stream<JtaUnit> unmanaged = all.units().stream().filter(unit -> inside.isEmpty() && !unit.hasManager());
        List<JtaUnit> units =
                entering.stream().flatMap(member -> member.units().stream()).toList();
        Coverage covered = new Coverage(
                resource -> uses(entering, resource) || (hasUnknownResources(entering) && !uses(inside, resource)),
                inside.isEmpty()
                        ? all.routers()
                        : entering.stream()
                                .flatMap(member -> member.router().stream())
                                .toList(),
                Stream.concat(units.stream(), unmanaged).toList());
        beginOutermost(
                status,
                definition,
                covered,
                units.stream().<Object>map(JtaUnit::factory).toList());
        if (Objects.requireNonNull(MethodScope.of(status).scope).kind() == Scope.Kind.METHOD) {
            MethodScope.of(status).undoAtEnd(methods.add(new OpenMethods.Frame(entering, status, transaction)));
        }
    }

    private static boolean uses(List<Member> some, long resource) {
        return some.stream().flatMap(Member::resources).anyMatch(name -> name.hash() == resource);
    }

    private static boolean hasUnknownResources(List<Member> some) {
        return some.stream().anyMatch(member -> member.resources().findAny().isEmpty());
    }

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
