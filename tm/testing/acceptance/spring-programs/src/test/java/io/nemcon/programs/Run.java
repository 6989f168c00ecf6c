package io.nemcon.programs;

import io.nemcon.programs.Program.Method;
import io.nemcon.programs.Program.Step;
import io.nemcon.programs.Program.Work;
import io.nemcon.programs.Transactions.Local;
import io.nemcon.programs.Transactions.Place;
import io.nemcon.programs.Transactions.Shared;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.interceptor.MatchAlwaysTransactionAttributeSource;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs the methods of one program at one site. After a difference it skips the remaining steps, and ends normally. */
final class Run {

    final Site site;
    final Program program;
    final Transactions transactions;
    final Observation seen = new Observation();

    private final Actions actions;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private boolean endsWithTransaction;

    Run(Site site, Program program) {
        this.site = site;
        this.program = program;
        this.transactions = new Transactions(program);
        this.actions = new Actions(this);
    }

    // ---- the entry point

    void enter(int request) throws Exception {
        Shared around = transactions.place.shared();
        if (request == 0 && around != null && site.hasStarter) {
            awaitTransaction();
        }
        boolean isLast = request == program.requests().size() - 1;
        actions.beginRequest();
        try {
            runAll(program.requests().get(request));
            checkSpoiled(around);
        } catch (Exception failure) {
            isLast = true;
            seen.add("the entry point throws " + nameOf(failure));
            if (around != null && around.hasCommittedPart) {
                reach(Difference.LATER_FAILURE, around);
            }
            throw failure;
        } finally {
            Application.KEY.remove();
            if (isLast && !endsWithTransaction) {
                ended.complete(null);
            }
        }
    }

    private void awaitTransaction() {
        endsWithTransaction = true;
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                ended.complete(null);
            }
        });
    }

    void enterAndCatch() {
        try {
            enter(0);
        } catch (Exception failure) {
            // It is among the events.
        }
        if (!TransactionSynchronizationManager.getResourceMap().isEmpty()
                || TransactionSynchronizationManager.isSynchronizationActive()) {
            seen.faults.add("the thread keeps " + TransactionSynchronizationManager.getResourceMap());
        }
    }

    Observation awaitEnd() throws Exception {
        ended.get(2, TimeUnit.MINUTES);
        seen.rows = site.rows();
        seen.isCacheRight = !actions.hasUsedCache || site.isCacheRight();
        return seen;
    }

    // ---- differences

    /** Notes a difference, unless the comparison has ended. */
    void reach(Difference difference, Shared in) {
        if (seen.end == null) {
            seen.reached.add(difference);
            seen.end = difference;
            seen.stampsAtEnd = in == null ? Set.of() : in.stamps;
        }
    }

    /** Notes a difference, and runs the step that the starter has to refuse. */
    void reach(Difference difference, Callable<?> step) throws Exception {
        reach(difference, transactions.place.shared());
        try {
            step.call();
        } catch (RuntimeException refused) {
            seen.wasRefused = true;
            throw refused;
        }
    }

    /** Called where the program goes on, or tries to commit. */
    private void checkSpoiled(Shared shared) {
        if (shared != null && shared.spoiled != null) {
            reach(shared.spoiled, shared);
        }
    }

    /** Without the starter this method commits, and the one around it rolls back afterwards. */
    private void checkMarkedByOther(Local begun) {
        if (begun != null && begun.shared.marked != null && begun.shared.marked != begun) {
            reach(Difference.LATER_FAILURE, begun.shared);
        }
    }

    // ---- steps

    private void runAll(List<Step> steps) throws Exception {
        for (Step step : steps) {
            checkSpoiled(transactions.place.shared());
            if (seen.end != null) {
                return;
            }
            if (step instanceof Work work) {
                actions.run(work);
            } else {
                callOrCatch((Method) step);
            }
        }
    }

    private void callOrCatch(Method method) throws Exception {
        try {
            Difference difference = transactions.ofCall(method);
            if (difference == null) {
                call(method);
            } else if (difference.effect == Difference.Effect.REFUSED) {
                reach(difference, () -> intercept(method, () -> null));
            } else {
                reach(difference, transactions.place.shared());
            }
        } catch (Exception failure) {
            if (!method.caught()) {
                throw failure;
            }
        }
    }

    private void call(Method method) throws Exception {
        Place outer = transactions.place;
        Integer outerKey = Application.KEY.get();
        boolean hasSavepoint = method.propagation() == Propagation.NESTED && outer.shared() != null;
        Local begun = transactions.enter(method);
        Place place = transactions.place;
        if (hasSavepoint) {
            outer.shared().savepoints++;
            transactions.keepBranches();
        }
        Application.KEY.set(method.database());
        boolean[] hasBegun = {false};
        Exception[] ofBody = {null};
        Exception thrown = null;
        try {
            intercept(method, () -> {
                try {
                    hasBegun[0] = true;
                    checkMarkedByOther(begun);
                    actions.beginMethod(method, begun);
                    runAll(method.body());
                } catch (Exception failure) {
                    ofBody[0] = failure;
                    throw failure;
                } finally {
                    if (method.propagation() != null
                            && (ofBody[0] == null || !attributeOf(method).rollbackOn(ofBody[0]))) {
                        checkSpoiled(place.shared());
                        checkMarkedByOther(begun);
                    }
                }
                return null;
            });
        } catch (Exception failure) {
            thrown = failure;
            throw failure;
        } finally {
            Application.KEY.set(outerKey);
            transactions.place = outer;
            if (hasSavepoint) {
                outer.shared().savepoints--;
            }
            seen.add(method.id() + (thrown == null ? " returns" : " throws " + nameOf(thrown)));
            boolean failed = hasBegun[0]
                    && thrown != null
                    && (thrown != ofBody[0] || attributeOf(method).rollbackOn(thrown));
            afterCall(method, begun, place, failed || actions.hasAskedForRollback(method), hasSavepoint);
        }
    }

    private void afterCall(Method method, Local begun, Place place, boolean failed, boolean hasSavepoint) {
        Shared shared = place.shared();
        if (begun != null) {
            begun.ended = true;
        }
        if (shared == null || method.propagation() == null) {
            return;
        }
        if (begun != null && !begun.endsEarly()) {
            shared.ended = true;
            if (failed && shared.hasCommittedPart) {
                reach(Difference.LATER_FAILURE, shared);
            }
        } else if (failed && hasSavepoint) {
            shared.marked = null;
            afterRollbackToSavepoint(begun, shared);
        } else if (begun != null || place.locals().get(transactions.managerOf(method.database())) == null) {
            shared.hasCommittedPart |= !failed;
            shared.spoiled = failed && shared.spoiled == null ? Difference.CAUGHT_FAILURE : shared.spoiled;
        } else if (failed) {
            shared.marked = place.locals().get(transactions.managerOf(method.database()));
        }
    }

    /** Without JPA, a savepoint undoes a failure as a transaction of the method's own would. */
    private void afterRollbackToSavepoint(Local begun, Shared shared) {
        if (begun != null
                && (program.stack().hasJpa && (begun.usedJpa || program.entry().hasView())
                        || program.stack() == Program.Stack.JOINED)) {
            shared.spoiled = Difference.CAUGHT_SQL_ERROR;
        } else {
            shared.spoiled = null;
        }
    }

    /** Runs the body behind the interceptor of {@code @Transactional}. */
    Object intercept(Method method, Callable<Object> body) throws Exception {
        if (method.propagation() == null) {
            return body.call();
        }
        MatchAlwaysTransactionAttributeSource attributes = new MatchAlwaysTransactionAttributeSource();
        attributes.setTransactionAttribute(attributeOf(method));
        TransactionManager manager =
                site.access(transactions.managerOf(method.database())).manager();
        ProxyFactory proxy = new ProxyFactory(body);
        proxy.addAdvice(new TransactionInterceptor(manager, attributes));
        return ((Callable<?>) proxy.getProxy()).call();
    }

    private static RuleBasedTransactionAttribute attributeOf(Method method) {
        RuleBasedTransactionAttribute attribute = new RuleBasedTransactionAttribute();
        attribute.setName("method " + method.id());
        if (method.propagation() != null) {
            attribute.setPropagationBehavior(method.propagation().value());
        }
        attribute.setIsolationLevel(method.isolation().value());
        attribute.setReadOnly(method.readOnly());
        attribute.setTimeout(method.timeout());
        attribute.setRollbackRules(
                switch (method.rule()) {
                    case DEFAULT -> List.of();
                    case ROLLBACK_FOR_ALL -> List.of(new RollbackRuleAttribute(Exception.class));
                    case NO_ROLLBACK_FOR_UNCHECKED -> List.of(new NoRollbackRuleAttribute(ArithmeticException.class));
                });
        return attribute;
    }

    static String nameOf(Exception failure) {
        if (Boolean.getBoolean("nemcon.traces")) {
            failure.printStackTrace();
        }
        return failure.getClass().getSimpleName();
    }
}
