package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Member;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instructions of a method that decide what runs next, and its exception table. Immutable.
 *
 * @param steps in the order of their offsets
 * @param handlers in the order in which the JVM tries them
 */
record ControlFlow(List<Step> steps, List<Handler> handlers) {
    /** The variable of a step that has none. */
    static final int NO_VARIABLE = -1;

    enum Kind {
        CALL,
        /** Creates a lambda or a method reference. */
        LAMBDA,
        /** Assigns a local variable. */
        STORE,
        /** Goes to its target or to the next step. */
        BRANCH,
        /** Goes to one of its targets, as a switch does. */
        JUMP,
        THROW,
        RETURN
    }

    /**
     * @param line 0 if the class file has no line numbers
     * @param member what is called, the lambda's body, or the call whose result is thrown or tested
     * @param variable the local variable that is assigned or tested
     * @param targets offsets
     */
    record Step(int offset, int line, Kind kind, @Nullable Member member, int variable, List<Integer> targets) {
        Member called() {
            return Objects.requireNonNull(member);
        }

        /** Returns the class of the exception that a {@code throw} has just created; empty if it rethrows one. */
        Optional<String> thrown() {
            return Optional.ofNullable(member).map(call -> call.isConstructor() ? call.owner() : call.returnType());
        }
    }

    /** One range of a try block. The type of a {@code finally} is {@code Throwable}. */
    record Handler(int start, int end, int target, String type) {
        boolean covers(Step step) {
            return start <= step.offset() && step.offset() < end;
        }
    }

    /** Returns the first step at this offset or behind it. */
    Step at(int offset) {
        int low = 0;
        int high = steps.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (steps.get(middle).offset() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return steps.get(low);
    }

    /** Returns the steps that can follow if no exception is thrown. */
    Stream<Step> after(Step step) {
        Stream<Step> targets = step.targets().stream().map(this::at);
        return switch (step.kind()) {
            case JUMP, THROW, RETURN -> targets;
            case CALL, LAMBDA, STORE, BRANCH -> Stream.concat(targets, Stream.of(at(step.offset() + 1)));
        };
    }

    /** Returns the call that most likely gets a lambda as its argument. */
    Optional<Member> receiverOf(Step lambda) {
        return steps.stream()
                .filter(step -> step.offset() > lambda.offset() && step.kind() == Kind.CALL)
                .findFirst()
                .map(Step::called);
    }

    /** Returns the steps that can run from the first on without an exception, up to those that end the search. */
    Set<Step> reachable(Step first, Predicate<Step> isLast) {
        Set<Step> seen = new LinkedHashSet<>();
        Deque<Step> waiting = new ArrayDeque<>(List.of(first));
        while (!waiting.isEmpty()) {
            Step step = waiting.remove();
            if (seen.add(step) && !isLast.test(step)) {
                after(step).forEach(waiting::add);
            }
        }
        return seen;
    }

    /** Returns the steps of a catch block, without the code behind it, which its try block reaches too. */
    Set<Step> bodyOf(Handler handler) {
        Set<Step> shared = reachable(at(handler.start()), step -> false);
        Set<Step> body = reachable(at(handler.target()), shared::contains);
        body.removeAll(shared);
        return body;
    }

    /** Whether the step is in the handler's try block, which the compiler may have split into several ranges. */
    boolean isInBlock(Step step, Handler handler) {
        return handlers.stream().anyMatch(range -> range.target() == handler.target() && range.covers(step));
    }
}
