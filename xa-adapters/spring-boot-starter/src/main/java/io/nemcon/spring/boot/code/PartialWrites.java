package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Code;
import io.nemcon.spring.boot.code.ClassFile.Member;
import io.nemcon.spring.boot.code.ControlFlow.Handler;
import io.nemcon.spring.boot.code.ControlFlow.Kind;
import io.nemcon.spring.boot.code.ControlFlow.Step;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an exception can leave a try block after a part of its writes. It follows each path through the
 * block and the application's methods, and keeps the furthest {@link Progress} with which a step is reached.
 */
final class PartialWrites {
    private enum Progress {
        /** No path gets here. */
        UNREACHED,
        CLEAN,
        WRITTEN,
        /** After a write, something has run that can throw. */
        EXPOSED,
        /** A further write has followed that, or the application has thrown after a write. */
        PARTIAL;

        Progress max(Progress other) {
            return compareTo(other) >= 0 ? this : other;
        }

        Progress mayThrow(boolean isCaught) {
            return isCaught && this == WRITTEN ? EXPOSED : this;
        }

        Progress write() {
            return this == EXPOSED ? PARTIAL : max(WRITTEN);
        }

        Progress reject(boolean isCaught) {
            return isCaught && compareTo(WRITTEN) >= 0 ? PARTIAL : this;
        }
    }

    private record Entry(Member method, Caught caught, Progress progress) {}

    /** What compilers and generators throw for a case that cannot happen. */
    private static final Pattern GENERATED =
            Pattern.compile("java\\.lang\\.(MatchException|NullPointerException|.*Error)");

    private static final Caught NOTHING = new Caught(List.of());

    private final ApplicationCode code;
    private final Boundaries boundaries;
    private final Exits exits;
    private final LibraryCalls libraries;
    private final CallStack<Entry, Progress> calls = new CallStack<>();

    PartialWrites(ApplicationCode code, Boundaries boundaries, Exits exits) {
        this.code = code;
        this.boundaries = boundaries;
        this.exits = exits;
        this.libraries = new LibraryCalls(code);
    }

    /** @param handler the first range of the try block */
    boolean arePossible(Code method, Handler handler, Caught caught) {
        return walk(method, handler, caught, Progress.CLEAN) == Progress.PARTIAL;
    }

    /** Walks through a try block or, without one, the whole method, and returns the progress at its end. */
    private Progress walk(Code method, @Nullable Handler block, Caught caught, Progress initial) {
        ControlFlow flow = method.flow();
        Step first = flow.at(block == null ? 0 : block.start());
        Set<Step> outsideHandlers = flow.reachable(first, step -> false);
        Map<Step, Progress> reached = new HashMap<>();
        Deque<Map.Entry<Step, Progress>> waiting = new ArrayDeque<>(List.of(Map.entry(first, initial)));
        Progress atEnd = Progress.UNREACHED;
        while (!waiting.isEmpty()) {
            Map.Entry<Step, Progress> next = waiting.remove();
            Step step = next.getKey();
            Progress before = next.getValue();
            if (before.compareTo(reached.getOrDefault(step, Progress.UNREACHED)) <= 0
                    || (block != null && !flow.isInBlock(step, block))) {
                continue;
            }
            reached.put(step, before);
            List<Handler> inner = flow.handlers().stream()
                    .takeWhile(handler -> block == null || handler.target() != block.target() || !handler.covers(step))
                    .filter(handler -> handler.covers(step))
                    .toList();
            // A throw in a catch block only passes on a failure, which has counted where it arose.
            Progress after = step.kind() == Kind.THROW && !outsideHandlers.contains(step)
                    ? before
                    : run(method, step, through(inner, flow, block, caught), before);
            if (after == Progress.PARTIAL) {
                return after;
            }
            if (step.kind() == Kind.RETURN) {
                atEnd = atEnd.max(after);
            }
            flow.after(step).forEach(following -> waiting.add(Map.entry(following, after)));
            inner.forEach(handler -> waiting.add(Map.entry(flow.at(handler.target()), before)));
        }
        return atEnd;
    }

    /** An inner handler can keep an exception, rethrow it, or wrap it in another. */
    private Caught through(List<Handler> inner, ControlFlow flow, @Nullable Handler block, Caught outer) {
        Caught caught = outer;
        for (int index = inner.size() - 1; index >= 0; index--) {
            Handler handler = inner.get(index);
            List<Step> thrown = exits.throwsOf(flow, handler).stream()
                    .filter(step -> block == null || flow.isInBlock(step, block))
                    .toList();
            Optional<Class<?>> type = code.load(handler.type());
            if (type.isPresent()
                    && thrown.stream()
                            .allMatch(step ->
                                    step.kind() == Kind.THROW && step.thrown().isPresent())) {
                caught = caught.inside(type.get(), thrown.stream().anyMatch(step -> isCaught(step.thrown(), outer)));
            }
        }
        return caught;
    }

    private Progress run(Code method, Step step, Caught caught, Progress before) {
        return switch (step.kind()) {
            case CALL -> call(method, step, caught, before);
            case LAMBDA -> lambda(method, step, caught, before);
            case THROW -> before.reject(isCaught(step.thrown(), caught));
            case STORE, BRANCH, JUMP, RETURN -> before;
        };
    }

    /** A lambda is taken to run where it is created, and as often as the method that gets it suggests. */
    private Progress lambda(Code method, Step step, Caught caught, Progress before) {
        String receiver = method.flow()
                .receiverOf(step)
                .map(call -> call.owner() + "." + call.name())
                .orElse("");
        if (receiver.endsWith(".orElseThrow")) {
            return before.reject(isCaught(step.thrown(), caught));
        }
        if (receiver.endsWith(".orElseGet")
                || (receiver.endsWith(".ifPresentOrElse") && method.tasks().contains(step.called()))) {
            return before.max(call(method, step, caught, Progress.CLEAN));
        }
        Progress once = before.max(call(method, step, caught, before));
        boolean repeats = receiver.endsWith(".forEach") || receiver.startsWith("java.util.stream.");
        return repeats ? once.max(call(method, step, caught, once)) : once;
    }

    private Progress call(Code caller, Step step, Caught caught, Progress before) {
        Member call = step.called();
        List<Code> targets = step.kind() == Kind.CALL && isSuperCall(caller, call)
                ? code.resolve(call).stream().toList()
                : code.implementationsOf(call);
        if (targets.isEmpty()) {
            return libraries.writes(call)
                    ? before.mayThrow(caught.includes(RuntimeException.class)).write()
                    : before.mayThrow(before == Progress.WRITTEN && libraries.mayThrow(call, caught));
        }
        Progress after = Progress.UNREACHED;
        for (Code target : targets) {
            after = after.max(
                    switch (boundaries.passage(caller, step, target)) {
                        case DIRECT -> enter(target, caught, before);
                        case JOINED ->
                            asOneWrite(
                                    target,
                                    before.mayThrow(libraries
                                            .declaredBy(call)
                                            .anyMatch(type ->
                                                    caught.includesSome(type) && !boundaries.rollsBack(target, type))));
                        case SEPARATE ->
                            asOneWrite(
                                    target,
                                    before.mayThrow(before == Progress.WRITTEN
                                            && enter(target, caught, before).compareTo(before) > 0));
                        case OTHER_THREAD -> before;
                    });
        }
        return after;
    }

    private boolean isSuperCall(Code caller, Member call) {
        return call.name().equals(caller.method().name())
                && call.owner().equals(code.classOf(caller).superclass());
    }

    private Progress asOneWrite(Code target, Progress before) {
        return enter(target, NOTHING, Progress.CLEAN).compareTo(Progress.WRITTEN) >= 0 ? before.write() : before;
    }

    private Progress enter(Code method, Caught caught, Progress before) {
        return before == Progress.PARTIAL
                ? before
                : calls.enter(
                        new Entry(method.method(), caught, before), before, any -> walk(method, null, caught, before));
    }

    private boolean isCaught(Optional<String> thrown, Caught caught) {
        return thrown.filter(GENERATED.asMatchPredicate().negate())
                .flatMap(code::load)
                .filter(caught::includes)
                .isPresent();
    }
}
