package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Code;
import io.nemcon.spring.boot.code.ClassFile.Member;
import io.nemcon.spring.boot.code.ControlFlow.Handler;
import io.nemcon.spring.boot.code.ControlFlow.Kind;
import io.nemcon.spring.boot.code.ControlFlow.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out how code can end without having marked its transaction rollback-only. */
final class Exits {
    private static final Set<String> ROLLING_BACK = Set.of("setRollbackOnly", "rollbackToSavepoint", "rollback");
    private static final Set<String> BEGINNING = Set.of("getTransaction", "begin");
    private static final Pattern MANAGER = Pattern.compile(
            "(org\\.springframework\\..*|jakarta\\.transaction\\.)(TransactionManager|UserTransaction)");
    private static final Pattern RETHROWING = Pattern.compile("rethrow.*|sneakyThrow|propagate|wrapAndThrow");

    private final ApplicationCode code;
    private final CallStack<Member, Boolean> returning = new CallStack<>();

    Exits(ApplicationCode code) {
        this.code = code;
    }

    /** Whether the method can return after this handler has run, so that the transaction commits. */
    boolean swallows(ControlFlow flow, Handler handler) {
        Predicate<Step> testsFailure = testsFailure(flow, handler);
        return returns(flow, flow.at(handler.target()), step -> testsFailure.test(step) && mayAbort(flow, step));
    }

    /** Whether the method itself commits after this handler, whatever any condition says. */
    boolean commitsAfter(ControlFlow flow, Handler handler) {
        return flow
                .reachable(
                        flow.at(handler.target()),
                        step -> aborts(step)
                                || step.kind() == Kind.BRANCH
                                || step.targets().size() > 1
                                || (step.kind() == Kind.CALL
                                        && BEGINNING.contains(step.called().name())))
                .stream()
                .anyMatch(Exits::commits);
    }

    /** Whether it is the commit of a transaction that the application has begun by hand. */
    static boolean commits(Step step) {
        return step.kind() == Kind.CALL
                && step.called().name().equals("commit")
                && MANAGER.matcher(step.called().owner()).matches();
    }

    /** Whether the caller tests the result of this call at once, and can then throw or roll back. */
    boolean isResultChecked(ControlFlow flow, Step call) {
        Step next = flow.at(call.offset() + 1);
        return next.kind() == Kind.BRANCH && call.called().equals(next.member()) && mayAbort(flow, next);
    }

    /** Returns the steps with which the catch block throws, also through a helper. */
    List<Step> throwsOf(ControlFlow flow, Handler handler) {
        Set<Step> body = flow.bodyOf(handler);
        return flow.reachable(flow.at(handler.target()), step -> !body.contains(step) || aborts(step)).stream()
                .filter(body::contains)
                .filter(step -> step.kind() == Kind.THROW || (aborts(step) && !rollsBack(step.called())))
                .toList();
    }

    /** A failure can be noted for later in a variable or a collection, or by skipping the block's last assignment. */
    private static Predicate<Step> testsFailure(ControlFlow flow, Handler handler) {
        Set<Step> body = flow.bodyOf(handler);
        Optional<Step> last = flow.steps().stream()
                .filter(step -> flow.isInBlock(step, handler))
                .reduce((first, second) -> second);
        Set<Integer> variables = Stream.concat(body.stream().skip(1), last.stream())
                .filter(step -> step.kind() == Kind.STORE)
                .map(Step::variable)
                .collect(Collectors.toSet());
        boolean collects = body.stream().anyMatch(step -> step.kind() == Kind.CALL && refersTo(step, "add|put|append"));
        return step -> step.kind() == Kind.BRANCH
                && (variables.contains(step.variable()) || (collects && refersTo(step, "is(Not)?Empty|size|length")));
    }

    private static boolean refersTo(Step step, String names) {
        Member member = step.member();
        return member != null && member.name().matches(names);
    }

    private boolean mayAbort(ControlFlow flow, Step branch) {
        return flow.after(branch).anyMatch(side -> !returns(flow, side, step -> false));
    }

    private boolean returns(ControlFlow flow, Step first, Predicate<Step> isLast) {
        return flow.reachable(first, step -> aborts(step) || isLast.test(step)).stream()
                .anyMatch(step -> step.kind() == Kind.RETURN);
    }

    /** Whether it is a call that always throws or rolls back. */
    private boolean aborts(Step step) {
        if (step.kind() != Kind.CALL) {
            return false;
        }
        List<Code> helpers = code.implementationsOf(step.called());
        if (helpers.isEmpty()) {
            return rollsBack(step.called())
                    || RETHROWING.matcher(step.called().name()).matches();
        }
        return helpers.stream()
                .noneMatch(helper -> returning.enter(helper.method(), true, any -> returns(helper.flow())));
    }

    /** A helper may first ask whether there is a transaction, which there is. */
    private boolean returns(ControlFlow helper) {
        return returns(
                helper,
                helper.at(0),
                step -> step.kind() == Kind.BRANCH
                        && refersTo(step, "isActualTransactionActive|isSynchronizationActive|isRollbackOnly")
                        && mayAbort(helper, step));
    }

    private static boolean rollsBack(Member call) {
        return ROLLING_BACK.contains(call.name());
    }
}
