package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.lock.TransactionLock;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Finds on the calling thread's stack a {@code @Transactional} method that should have a transaction, when the thread
 * has none. Either that method was called without its proxy, or one of its lambdas runs on another thread.
 * Thread-safe.
 */
final class TransactionalFrames {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final String INTERCEPTION = "invokeWithinTransaction";
    private static final String LAMBDA = "lambda$";
    private static final String LOCK_INTERCEPTOR = "io.nemcon.spring.boot.locking.LockInterceptor";
    /** Spring's test support begins the transactions of a test class, and lets it work outside of them on purpose. */
    private static final List<String> TEST_ANNOTATIONS = List.of(
            "org.springframework.test.context.BootstrapWith",
            "org.springframework.test.context.ContextConfiguration",
            "org.junit.jupiter.api.extension.ExtendWith",
            "org.junit.runner.RunWith");

    private static final Set<Integer> WITHOUT_TRANSACTION =
            Set.of(TransactionDefinition.PROPAGATION_NOT_SUPPORTED, TransactionDefinition.PROPAGATION_NEVER);

    /** The transactional methods of each class, by name. */
    private static final ClassValue<Map<String, List<Declared>>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, List<Declared>> computeValue(Class<?> type) {
            return transactionalMethodsOf(type);
        }
    };

    /** @param attribute null for an overload that is not transactional */
    private record Declared(Method method, @Nullable TransactionAttribute attribute, boolean takesLock) {
        boolean needsTransactionToWrite() {
            return attribute != null
                    && !attribute.isReadOnly()
                    && !runsWithoutTransaction()
                    && attribute.getPropagationBehavior() != TransactionDefinition.PROPAGATION_SUPPORTS;
        }

        boolean runsWithoutTransaction() {
            return attribute != null && WITHOUT_TRANSACTION.contains(attribute.getPropagationBehavior());
        }

        String name() {
            return method.getDeclaringClass().getName() + "." + method.getName();
        }
    }

    private TransactionalFrames() {}

    /** @param beginning whether the thread is beginning a transaction, so that the nearest proxy is that one's */
    static @Nullable Suspicion find(boolean beginning) {
        return STACK.walk(frames -> find(frames.iterator(), beginning));
    }

    /** Finds a method with {@link TransactionLock} on a stack on which no proxy has taken a lock. */
    static @Nullable Suspicion findMissingLock() {
        return STACK.walk(frames -> {
            Declared locked = null;
            for (Iterator<StackFrame> all = frames.iterator(); all.hasNext(); ) {
                StackFrame frame = all.next();
                if (frame.getClassName().equals(LOCK_INTERCEPTOR)
                        && frame.getMethodName().equals("proceedUnderLock")) {
                    return null;
                }
                Declared method = METHODS.get(frame.getDeclaringClass()).isEmpty() ? null : methodOf(frame);
                locked = method != null && method.takesLock() ? method : locked;
            }
            return locked == null
                    ? null
                    : new Suspicion(
                            RiskKind.SELF_INVOCATION,
                            locked.name(),
                            "the method " + locked.name() + " writes without the lock that it declares");
        });
    }

    private static @Nullable Suspicion find(Iterator<StackFrame> frames, boolean beginning) {
        List<Declared> methods = new ArrayList<>(0);
        Declared ofLambda = null;
        boolean insideBegin = beginning;
        while (frames.hasNext()) {
            StackFrame frame = frames.next();
            Class<?> type = frame.getDeclaringClass();
            if (type == TransactionAspectSupport.class) {
                if (!frame.getMethodName().equals(INTERCEPTION)) {
                    continue;
                }
                if (!insideBegin) {
                    return belowProxy(methods);
                }
                insideBegin = false;
            } else if (type == AbstractPlatformTransactionManager.class) {
                if (frame.getMethodName().startsWith("process")) {
                    break; // This is a callback after a commit or rollback, and the outer methods had a transaction.
                }
            } else if (type.getName().startsWith("org.springframework.transaction.aspectj.")) {
                return null; // Woven methods need no proxy.
            } else if (!METHODS.get(type).isEmpty()) {
                insideBegin = false;
                Declared method = methodOf(frame);
                if (method != null) {
                    methods.add(method);
                } else if (frame.getMethodName().startsWith(LAMBDA)) {
                    ofLambda = ofLambda == null ? enclosingMethodOf(frame) : ofLambda;
                }
            }
        }
        Suspicion unproxied = firstUnproxied(methods);
        return unproxied != null || ofLambda == null || frames.hasNext()
                ? unproxied
                : new Suspicion(
                        RiskKind.WORK_ON_OTHER_THREAD,
                        ofLambda.name(),
                        "a lambda of the @Transactional method " + ofLambda.name() + " writes outside of that"
                                + " method's transaction, on the thread "
                                + Thread.currentThread().getName());
    }

    /** The last method is the one that the proxy has called, and has the transaction that it asked for. */
    private static @Nullable Suspicion belowProxy(List<Declared> methods) {
        return !methods.isEmpty() && methods.get(methods.size() - 1).runsWithoutTransaction()
                ? firstUnproxied(methods)
                : null;
    }

    /** Names the outermost method, because its caller is the one that has bypassed the proxy. */
    private static @Nullable Suspicion firstUnproxied(List<Declared> methods) {
        return methods.stream()
                .filter(Declared::needsTransactionToWrite)
                .reduce((inner, outer) -> outer)
                .map(method -> new Suspicion(
                        RiskKind.SELF_INVOCATION,
                        method.name(),
                        "the method " + method.name() + " writes without the transaction that it declares"))
                .orElse(null);
    }

    private static @Nullable Declared methodOf(StackFrame frame) {
        for (Declared declared :
                METHODS.get(frame.getDeclaringClass()).getOrDefault(frame.getMethodName(), List.of())) {
            if (declared.attribute() != null
                    && List.of(declared.method().getParameterTypes())
                            .equals(frame.getMethodType().parameterList())) {
                return declared;
            }
        }
        return null;
    }

    /** The name of a lambda does not tell overloads apart, so all of them have to need a transaction. */
    private static @Nullable Declared enclosingMethodOf(StackFrame lambda) {
        String name = lambda.getMethodName().substring(LAMBDA.length()).split("\\$", 2)[0];
        List<Declared> overloads = METHODS.get(lambda.getDeclaringClass()).getOrDefault(name, List.of());
        return !overloads.isEmpty() && overloads.stream().allMatch(Declared::needsTransactionToWrite)
                ? overloads.get(0)
                : null;
    }

    private static Map<String, List<Declared>> transactionalMethodsOf(Class<?> type) {
        if (Stream.of("java.", "jdk.", "org.springframework.").anyMatch(type.getName()::startsWith)
                || SpringProxy.class.isAssignableFrom(type)
                || Proxy.isProxyClass(type)) {
            return Map.of();
        }
        Map<String, List<Declared>> byName = new HashMap<>();
        boolean any = false;
        try {
            Attributes attributes = new Attributes();
            for (Method method : type.getDeclaredMethods()) {
                if (!method.isSynthetic()) {
                    TransactionAttribute attribute = attributes.of(method);
                    any |= attribute != null;
                    byName.computeIfAbsent(method.getName(), name -> new ArrayList<>(1))
                            .add(new Declared(
                                    method,
                                    attribute,
                                    attribute != null
                                            && AnnotatedElementUtils.hasAnnotation(method, TransactionLock.class)));
                }
            }
            return any && !isTest(type) ? byName : Map.of();
        } catch (LinkageError | RuntimeException unreadable) {
            return Map.of(); // A library's class mentions one that is absent. Spring could not proxy it either.
        }
    }

    private static boolean isTest(Class<?> type) {
        MergedAnnotations annotations = MergedAnnotations.search(SearchStrategy.TYPE_HIERARCHY)
                .withEnclosingClasses(inner -> !Modifier.isStatic(inner.getModifiers()))
                .from(type);
        return TEST_ANNOTATIONS.stream().anyMatch(annotations::isPresent);
    }

    /** The annotation of a class is meant for the methods that its users call, and not for its helper methods. */
    @SuppressWarnings("serial") // It is never serialized.
    private static final class Attributes extends AnnotationTransactionAttributeSource {
        Attributes() {
            super(false);
        }

        @Nullable
        TransactionAttribute of(Method method) {
            return Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers())
                    ? getTransactionAttribute(method, method.getDeclaringClass())
                    : findTransactionAttribute(method);
        }
    }
}
