package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Code;
import io.nemcon.spring.boot.code.ControlFlow.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.lang.StackWalker.StackFrame;
import java.util.HashSet;
import java.util.Set;

/** Tells whether the calling thread is in a {@code catch} or {@code finally} block of the application. Thread-safe. */
public record CatchBlocks(ApplicationPackages application) {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** A line is used rather than an offset, because agents that instrument a class move its instructions. */
    private record Line(String method, int number) {}

    private static final ClassValue<Set<Line>> CALLS_IN_HANDLERS = new ClassValue<>() {
        @Override
        protected Set<Line> computeValue(Class<?> type) {
            try (InputStream file =
                    type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                return file == null ? Set.of() : callsInHandlers(ClassFile.parse(file.readAllBytes()));
            } catch (IOException unreadable) { // ApplicationCode has listed it.
                return Set.of();
            }
        }
    };

    /** False also if a class has no line numbers or cannot be read. */
    public boolean isInOne() {
        return STACK.walk(frames -> frames.anyMatch(this::isInHandler));
    }

    private boolean isInHandler(StackFrame frame) {
        return application.contain(frame.getClassName())
                && CALLS_IN_HANDLERS
                        .get(frame.getDeclaringClass())
                        .contains(new Line(frame.getMethodName(), frame.getLineNumber()));
    }

    /** A line that holds a try block too does not count. */
    private static Set<Line> callsInHandlers(ClassFile type) {
        Set<Line> lines = new HashSet<>();
        for (Code method : type.methods()) {
            ControlFlow flow = method.flow();
            for (ControlFlow.Handler handler : flow.handlers()) {
                flow.bodyOf(handler).stream()
                        .filter(step -> step.kind() == Kind.CALL)
                        .filter(step -> flow.steps().stream()
                                .noneMatch(tried -> tried.kind() == Kind.CALL
                                        && tried.line() == step.line()
                                        && flow.isInBlock(tried, handler)))
                        .forEach(step -> lines.add(new Line(method.method().name(), step.line())));
            }
        }
        return Set.copyOf(lines);
    }
}
