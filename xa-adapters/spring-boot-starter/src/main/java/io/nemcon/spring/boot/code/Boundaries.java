package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Code;
import io.nemcon.spring.boot.code.ClassFile.Member;
import io.nemcon.spring.boot.code.ControlFlow.Kind;
import io.nemcon.spring.boot.code.ControlFlow.Step;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.ReflectionUtils;

/** Knows where the application's transactions begin, and which calls go through one of Spring's proxies. */
final class Boundaries {
    /** How a called method or a lambda runs, seen from its caller's transaction. */
    enum Passage {
        DIRECT,
        /** It joins through a proxy, which marks the transaction rollback-only if it fails. */
        JOINED,
        /** It commits or rolls back by itself, or back to a savepoint. */
        SEPARATE,
        OTHER_THREAD
    }

    private static final Set<Integer> JOINING = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_MANDATORY,
            TransactionDefinition.PROPAGATION_SUPPORTS);

    private static final Set<String> PROXY_SOURCES = Set.of("currentProxy", "getAopProxy", "getBean", "getObject");

    private final ApplicationCode code;
    private final TransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
    private final Map<Member, Optional<Method>> reflected = new HashMap<>();

    Boundaries(ApplicationCode code) {
        this.code = code;
    }

    /** @param found gets each method that begins a writing transaction, and its rules for rollback */
    void findWriting(Class<?> bean, BiConsumer<Code, List<RollbackRuleAttribute>> found) {
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(bean, ReflectionUtils.USER_DECLARED_METHODS)) {
            TransactionAttribute attribute = attributes.getTransactionAttribute(method, bean);
            if (attribute != null
                    && isInterceptable(method)
                    && !attribute.isReadOnly()
                    && !OwnHttpClients.MAY_LACK_TRANSACTION.contains(attribute.getPropagationBehavior())) {
                code.codeOf(method).ifPresent(first -> found.accept(first, rulesOf(attribute)));
            }
        }
    }

    /** Returns the methods of the class that a {@code TransactionTemplate} runs. */
    Stream<Code> callbacksIn(ClassFile type) {
        Stream<Code> callbacks = type.methods().stream().flatMap(method -> {
            if (method.method().name().startsWith("doInTransaction")
                    && code.isSubtype(type.name(), TransactionCallback.class)) {
                return Stream.of(method);
            }
            return method.flow().steps().stream()
                    .filter(step -> isCallback(method, step))
                    .flatMap(step -> code.implementationsOf(step.called()).stream());
        });
        // An anonymous class is no bean, and runs if the class around it does.
        return callbacks.filter(any -> !code.isInactive(type.name().replaceFirst("(\\$\\d+)+$", "")));
    }

    private boolean isCallback(Code caller, Step step) {
        return step.kind() == Kind.LAMBDA
                && caller.flow()
                        .receiverOf(step)
                        .filter(call -> call.name().startsWith("execute")
                                && code.isSubtype(call.owner(), TransactionOperations.class))
                        .isPresent();
    }

    Passage passage(Code caller, Step step, Code called) {
        if (isCallback(caller, step)) {
            return Passage.JOINED;
        }
        if (step.kind() == Kind.LAMBDA
                && caller.flow().receiverOf(step).filter(Boundaries::startsTask).isPresent()) {
            return Passage.OTHER_THREAD;
        }
        Optional<Method> method = reflect(called).filter(Boundaries::isInterceptable);
        if (method.isEmpty() || isOwnCall(caller, step)) {
            return Passage.DIRECT;
        }
        if (AnnotatedElementUtils.hasAnnotation(method.get(), Async.class)
                || AnnotatedElementUtils.hasAnnotation(method.get().getDeclaringClass(), Async.class)) {
            return Passage.OTHER_THREAD;
        }
        return attributeOf(called)
                .map(attribute ->
                        JOINING.contains(attribute.getPropagationBehavior()) ? Passage.JOINED : Passage.SEPARATE)
                .orElse(Passage.DIRECT);
    }

    /** Whether the proxy of this method rolls back for the exception. */
    boolean rollsBack(Code called, Class<?> exception) {
        return ruleFor(exception, rulesOf(called))
                .map(rule -> !(rule instanceof NoRollbackRuleAttribute))
                .orElse(RuntimeException.class.isAssignableFrom(exception));
    }

    /** Returns the rule that names the class or its nearest superclass. Spring itself can only judge an instance. */
    static Optional<RollbackRuleAttribute> ruleFor(Class<?> exception, List<RollbackRuleAttribute> rules) {
        return LibraryCalls.namesOf(exception)
                .flatMap(name -> rules.stream().filter(rule -> name.contains(rule.getExceptionName())))
                .findFirst();
    }

    List<RollbackRuleAttribute> rulesOf(Code method) {
        return attributeOf(method).map(attribute -> rulesOf(attribute)).orElse(List.of());
    }

    private static List<RollbackRuleAttribute> rulesOf(TransactionAttribute attribute) {
        return attribute instanceof RuleBasedTransactionAttribute ruled ? ruled.getRollbackRules() : List.of();
    }

    private Optional<TransactionAttribute> attributeOf(Code called) {
        return reflect(called).map(method -> attributes.getTransactionAttribute(method, method.getDeclaringClass()));
    }

    private Optional<Method> reflect(Code called) {
        return reflected.computeIfAbsent(called.method(), code::reflect);
    }

    /** Values are not followed, so a class that can get at its own proxy is taken to use it. */
    private boolean isOwnCall(Code caller, Step step) {
        String owner = caller.method().owner();
        if (!step.called().owner().equals(owner)) {
            return step.called().owner().equals(code.classOf(caller).superclass());
        }
        return caller.uses().stream()
                        .noneMatch(use -> PROXY_SOURCES.contains(use.name())
                                || use.returnType().equals(owner))
                && code.load(owner).stream()
                        .flatMap(type -> Stream.of(type.getDeclaredFields()))
                        .noneMatch(field -> field.getType().getName().equals(owner));
    }

    private static boolean startsTask(Member call) {
        return call.owner().matches(".*(Executor|ExecutorService|Scheduler|CompletableFuture|\\.Thread|ForkJoinPool)");
    }

    private static boolean isInterceptable(Method method) {
        return !Modifier.isPrivate(method.getModifiers()) && !Modifier.isStatic(method.getModifiers());
    }
}
