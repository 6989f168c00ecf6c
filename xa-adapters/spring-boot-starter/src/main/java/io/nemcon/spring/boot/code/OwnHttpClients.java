package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Code;
import io.nemcon.spring.boot.code.ClassFile.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the {@code @Transactional} methods that send a modifying request, themselves or in a method that they call,
 * through an HTTP client that the sending class has created. Nothing can watch such a client at run time.
 */
final class OwnHttpClients {
    private static final Set<String> MODIFYING = Set.of("POST", "PUT", "PATCH", "DELETE");
    private static final Set<String> SHORTCUTS = Set.of("post", "put", "patch", "delete");

    static final Set<Integer> MAY_LACK_TRANSACTION = Set.of(
            TransactionDefinition.PROPAGATION_SUPPORTS,
            TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
            TransactionDefinition.PROPAGATION_NEVER);

    private enum Client {
        REST_TEMPLATE("org.springframework.web.client.RestTemplate", Set.of("<init>"), Set.of("exchange", "execute")),
        REST_CLIENT("org.springframework.web.client.RestClient", Set.of("create", "builder"), Set.of("method")),
        WEB_CLIENT(
                "org.springframework.web.reactive.function.client.WebClient",
                Set.of("create", "builder"),
                Set.of("method")),
        JDK("java.net.http.HttpClient", Set.of("newHttpClient", "newBuilder"), Set.of("send", "sendAsync"));

        private final String type;

        @SuppressWarnings("ImmutableEnumChecker") // Both are made by Set.of.
        private final Set<String> factories;

        /** The methods that send a request of any kind. */
        @SuppressWarnings("ImmutableEnumChecker")
        private final Set<String> senders;

        Client(String type, Set<String> factories, Set<String> senders) {
            this.type = type;
            this.factories = factories;
            this.senders = senders;
        }

        boolean isCreatedIn(Code method) {
            return method.uses().stream().anyMatch(use -> use.owner().equals(type) && factories.contains(use.name()));
        }

        boolean modifiesIn(Code method, boolean namesModifyingMethod) {
            return method.uses().stream()
                    .filter(use -> use.owner().equals(type))
                    .anyMatch(use -> SHORTCUTS.stream().anyMatch(use.name()::startsWith)
                            || (namesModifyingMethod && senders.contains(use.name())));
        }
    }

    private final ApplicationCode code;
    private final TransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);

    private final Map<Member, List<Code>> calls = new HashMap<>();

    /** Only these methods are searched, so that the time does not grow with the square of the application's size. */
    private final Set<Member> leadingToSender = new HashSet<>();

    OwnHttpClients(ApplicationCode code) {
        this.code = code;
    }

    /** @param found gets the qualified name of each such method, and what it does */
    void find(BiConsumer<String, String> found) {
        List<Code> all =
                code.classes().stream().flatMap(type -> type.methods().stream()).toList();
        List<Code> senders = all.stream().filter(this::maySend).toList();
        if (senders.isEmpty()) {
            return;
        }
        Map<Member, List<Code>> callers = new HashMap<>();
        for (Code caller : all) {
            calledInTransaction(caller)
                    .forEach(called -> callers.computeIfAbsent(called.method(), any -> new ArrayList<>(1))
                            .add(caller));
        }
        ApplicationCode.reachable(senders, sender -> callers.getOrDefault(sender.method(), List.of()).stream())
                .forEach(method -> leadingToSender.add(method.method()));
        code.beanTypes().forEach(type -> find(type, found));
    }

    private boolean maySend(Code method) {
        return Stream.of(Client.values())
                .anyMatch(client -> client.modifiesIn(method, true)
                        && code.classOf(method).methods().stream().anyMatch(client::isCreatedIn));
    }

    private void find(Class<?> type, BiConsumer<String, String> found) {
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            TransactionAttribute attribute = attributes.getTransactionAttribute(method, type);
            if (attribute != null
                    && !Modifier.isPrivate(method.getModifiers())
                    && !attribute.isReadOnly()
                    && !MAY_LACK_TRANSACTION.contains(attribute.getPropagationBehavior())) {
                code.codeOf(method)
                        .filter(first -> leadingToSender.contains(first.method()))
                        .ifPresent(first -> check(type.getName() + "." + method.getName(), first, found));
            }
        }
    }

    private void check(String name, Code first, BiConsumer<String, String> found) {
        Collection<Code> reached = ApplicationCode.reachable(List.of(first), this::calledInTransaction);
        for (Code sender : reached) {
            for (Client client : Client.values()) {
                if (client.modifiesIn(sender, true) && sendsThroughOwn(client, sender, reached)) {
                    found.accept(
                            name,
                            "the @Transactional method " + name + " sends a modifying request through a "
                                    + client.type + " that " + sender.method().owner() + " creates itself. Only a"
                                    + " client from one of Spring Boot's builders, or a PropagatingHttpClient, can"
                                    + " carry the transaction");
                }
            }
        }
    }

    /** A {@code RestTemplate} in a field is watched at run time, which is more exact. */
    private boolean sendsThroughOwn(Client client, Code sender, Collection<Code> reached) {
        ClassFile type = code.classOf(sender);
        List<Code> inClass = reached.stream()
                .filter(method -> method.method().owner().equals(type.name()))
                .toList();
        List<Code> creators = client == Client.REST_TEMPLATE ? inClass : type.methods();
        return client.modifiesIn(sender, inClass.stream().anyMatch(OwnHttpClients::namesModifyingMethod))
                && creators.stream().anyMatch(method -> client.isCreatedIn(method) && !code.isBeanMethod(method))
                && !type.uses(List.of("io.nemcon.services."));
    }

    private static boolean namesModifyingMethod(Code method) {
        return method.uses().stream().anyMatch(use -> switch (use.owner()) {
            case "org.springframework.http.HttpMethod", "java.net.http.HttpRequest$Builder" ->
                MODIFYING.contains(use.name());
            case "org.springframework.http.RequestEntity" -> SHORTCUTS.contains(use.name());
            default -> false;
        });
    }

    private Stream<Code> calledInTransaction(Code caller) {
        return calls
                .computeIfAbsent(caller.method(), any -> caller.uses().stream()
                        .filter(use -> !caller.tasks().contains(use))
                        .flatMap(use -> code.implementationsOf(use).stream())
                        .filter(called ->
                                called.method().owner().equals(caller.method().owner()) || !leavesTransaction(called))
                        .toList())
                .stream();
    }

    private boolean leavesTransaction(Code called) {
        return code.reflect(called.method())
                .filter(method -> {
                    TransactionAttribute own = attributes.getTransactionAttribute(method, method.getDeclaringClass());
                    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
                            || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class)
                            || (own != null
                                    && own.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
                })
                .isPresent();
    }
}
