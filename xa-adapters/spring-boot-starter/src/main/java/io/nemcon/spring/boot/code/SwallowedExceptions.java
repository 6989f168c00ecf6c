package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Code;
import io.nemcon.spring.boot.code.ClassFile.Member;
import io.nemcon.spring.boot.code.ControlFlow.Handler;
import io.nemcon.spring.boot.code.ControlFlow.Kind;
import io.nemcon.spring.boot.code.ControlFlow.Step;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;

/** Finds the catch blocks in writing transactions that let a part of their try block's writes commit. */
final class SwallowedExceptions {
    /** A failed write is seen at run time, which is more exact. */
    private static final Set<String> DATABASE_FAILURES = Set.of(
            "java.sql.SQLException",
            "org.springframework.dao.DataAccessException",
            "jakarta.persistence.PersistenceException",
            "org.apache.ibatis.exceptions.PersistenceException",
            "org.jooq.exception.DataAccessException");

    /** @param isResultChecked whether the caller can roll back when the method returns a failure as its result */
    private record Visit(Member method, List<RollbackRuleAttribute> rules, boolean isResultChecked) {}

    private final ApplicationCode code;
    private final Boundaries boundaries;
    private final Exits exits;
    private final PartialWrites partialWrites;
    private final Set<Visit> seen = new HashSet<>();
    private final Deque<Map.Entry<Visit, Code>> waiting = new ArrayDeque<>();

    SwallowedExceptions(ApplicationCode code) {
        this.code = code;
        this.boundaries = new Boundaries(code);
        this.exits = new Exits(code);
        this.partialWrites = new PartialWrites(code, boundaries, exits);
    }

    /**
     * @param found gets the qualified name of each such method, and what it does
     * @param unchecked gets the name of each class or method that could not be analyzed, and the reason
     */
    void find(BiConsumer<String, String> found, BiConsumer<String, String> unchecked) {
        code.beanTypes()
                .forEach(bean -> attempt(
                        bean.getName(),
                        unchecked,
                        () -> boundaries.findWriting(bean, (first, rules) -> add(first, rules, false))));
        code.classes().stream().flatMap(boundaries::callbacksIn).forEach(callback -> add(callback, List.of(), false));
        while (!waiting.isEmpty()) {
            Map.Entry<Visit, Code> next = waiting.remove();
            Visit visit = next.getKey();
            attempt(nameOf(visit.method()), unchecked, () -> {
                addCalled(next.getValue(), visit.rules());
                if (!visit.isResultChecked()) {
                    ControlFlow flow = next.getValue().flow();
                    check(next.getValue(), visit.rules(), handler -> exits.swallows(flow, handler), found);
                }
            });
        }
        code.classes().stream()
                .filter(type -> !code.isInactive(type.name()))
                .flatMap(type -> type.methods().stream())
                .filter(method -> method.flow().steps().stream().anyMatch(Exits::commits))
                .forEach(method -> attempt(
                        nameOf(method.method()),
                        unchecked,
                        () -> check(method, List.of(), handler -> exits.commitsAfter(method.flow(), handler), found)));
    }

    private static void attempt(String subject, BiConsumer<String, String> unchecked, Runnable analysis) {
        try {
            analysis.run();
        } catch (RuntimeException | LinkageError failed) { // The other methods are still checked.
            unchecked.accept(subject, failed.toString());
        }
    }

    private void add(Code method, List<RollbackRuleAttribute> rules, boolean isResultChecked) {
        Visit visit = new Visit(method.method(), rules, isResultChecked);
        if (seen.add(visit)) {
            waiting.add(Map.entry(visit, method));
        }
    }

    private void addCalled(Code caller, List<RollbackRuleAttribute> rules) {
        for (Step step : caller.flow().steps()) {
            if (step.kind() != Kind.CALL && step.kind() != Kind.LAMBDA) {
                continue;
            }
            for (Code called : code.implementationsOf(step.called())) {
                Boundaries.Passage passage = boundaries.passage(caller, step, called);
                if (passage == Boundaries.Passage.DIRECT || passage == Boundaries.Passage.JOINED) {
                    add(
                            called,
                            passage == Boundaries.Passage.DIRECT ? rules : boundaries.rulesOf(called),
                            !called.flow().handlers().isEmpty() && exits.isResultChecked(caller.flow(), step));
                }
            }
        }
    }

    private void check(
            Code method,
            List<RollbackRuleAttribute> rules,
            Predicate<Handler> leadsToCommit,
            BiConsumer<String, String> found) {
        ControlFlow flow = method.flow();
        Set<String> blocks = new HashSet<>();
        for (Handler handler : flow.handlers()) {
            if (!blocks.add(handler.target() + " " + handler.type())) {
                continue;
            }
            Class<?> type = code.load(handler.type())
                    .orElseThrow(() -> new IllegalStateException("the class " + handler.type() + " cannot be loaded"));
            if (!isExempt(type, rules)
                    && leadsToCommit.test(handler)
                    && partialWrites.arePossible(method, handler, Caught.of(type))) {
                String name = nameOf(method.method());
                int line = flow.at(handler.target()).line();
                found.accept(
                        name,
                        "the method " + name + " runs in a transaction and catches " + type.getName()
                                + (line == 0 ? "" : " in line " + line)
                                + ", which can come after a part of the try block's writes. The transaction can then commit, because"
                                + " nothing rolls it back or marks it rollback-only");
                return;
            }
        }
    }

    private static boolean isExempt(Class<?> caught, List<RollbackRuleAttribute> rules) {
        return LibraryCalls.namesOf(caught).anyMatch(DATABASE_FAILURES::contains)
                || Boundaries.ruleFor(caught, rules)
                        .filter(NoRollbackRuleAttribute.class::isInstance)
                        .isPresent();
    }

    /** A lambda has the name of the method around it, which does not change with other lambdas. */
    private static String nameOf(Member method) {
        return method.owner() + "." + method.name().replaceFirst("^lambda\\$(.+)\\$\\w+$", "$1");
    }
}
