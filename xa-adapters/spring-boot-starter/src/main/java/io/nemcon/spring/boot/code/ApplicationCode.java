package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Code;
import io.nemcon.spring.boot.code.ClassFile.Member;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;

/**
 * The class files of the application, and the calls between their methods. Used by one thread during the start.
 */
final class ApplicationCode {
    /** Limit of the class files that are read. */
    static final int CLASSES_MAX = 20_000;

    /** Where Maven, Gradle, IntelliJ IDEA and Eclipse put compiled tests, and the archives that builds make of them. */
    private static final Pattern TEST_OUTPUT = Pattern.compile(".*(/test-classes|/(classes/\\w+|bin)/\\w*[tT]est\\w*"
            + "|/out/test/[^/]+|-(tests|test-fixtures)\\.jar!)/");

    private static final String TEST_COMPONENT = "org.springframework.boot.test.context.TestComponent";

    private static final List<String> TEST_LIBRARIES = List.of(
            "org.junit.",
            "org.testng.",
            "org.spockframework.",
            "org.assertj.",
            "org.mockito.",
            "org.testcontainers.",
            "org.springframework.test.",
            "org.springframework.boot.test.");

    private final Map<String, ClassFile> classes = new TreeMap<>();
    private final Set<String> inTestOutput = new HashSet<>();
    private final Map<Member, Code> methods = new HashMap<>();
    private final Map<Member, List<Code>> callers = new HashMap<>();
    private final Map<String, List<String>> subtypes = new HashMap<>();
    private final Map<String, Optional<Class<?>>> loaded = new HashMap<>();
    private final Map<String, Boolean> inactive = new HashMap<>();
    private final @Nullable ClassLoader loader;
    private final Set<Class<?>> beanTypes;
    private final MappedStatements statements;

    /** @param unread gets the name of each package or class that could not be read, and the reason */
    ApplicationCode(
            ApplicationPackages application, ConfigurableListableBeanFactory beans, BiConsumer<String, String> unread) {
        this.loader = beans.getBeanClassLoader();
        this.statements = MappedStatements.of(beans);
        this.beanTypes = Stream.of(beans.getBeanDefinitionNames())
                .map(name -> beans.getType(name, false))
                .filter(Objects::nonNull)
                .map(ClassUtils::getUserClass)
                .collect(Collectors.toSet());
        for (String prefix : application.prefixes()) {
            String name = prefix.substring(0, prefix.length() - 1);
            try {
                read(name, application, unread);
            } catch (IOException failed) {
                unread.accept(name, String.valueOf(failed.getMessage()));
            }
        }
        classes.values().forEach(type -> type.methods().forEach(code -> methods.put(code.method(), code)));
        for (ClassFile type : classes.values()) {
            supertypesOf(type.name())
                    .forEach(supertype -> subtypes.computeIfAbsent(supertype, any -> new ArrayList<>(1))
                            .add(type.name()));
        }
        for (Code code : methods.values()) {
            calledBy(code.uses()).forEach(called -> callers.computeIfAbsent(called.method(), any -> new ArrayList<>(1))
                    .add(code));
        }
    }

    private void read(String name, ApplicationPackages application, BiConsumer<String, String> unread)
            throws IOException {
        String folder = name.replace('.', '/') + "/";
        Resource[] files =
                new PathMatchingResourcePatternResolver(loader).getResources("classpath*:" + folder + "**/*.class");
        if (files.length == 0) {
            throw new IOException("the package has no class files");
        }
        if (classes.size() + files.length > CLASSES_MAX) {
            throw new IOException("the application has more than " + CLASSES_MAX + " class files");
        }
        Map<String, List<ClassFile>> byRoot = new LinkedHashMap<>();
        for (Resource file : files) {
            try {
                String url = file.getURL().toString();
                byRoot.computeIfAbsent(url.substring(0, url.lastIndexOf("/" + folder) + 1), root -> new ArrayList<>())
                        .add(ClassFile.parse(file.getContentAsByteArray()));
            } catch (IOException failed) {
                unread.accept(name, file.getFilename() + " could not be read: " + failed.getMessage());
            }
        }
        byRoot.forEach((root, found) -> {
            boolean hasTests =
                    TEST_OUTPUT.matcher(root).matches() && found.stream().anyMatch(type -> type.uses(TEST_LIBRARIES));
            for (ClassFile type : found) {
                if (application.contain(type.name()) && classes.putIfAbsent(type.name(), type) == null && hasTests) {
                    inTestOutput.add(type.name());
                }
            }
        });
    }

    Collection<ClassFile> classes() {
        return classes.values();
    }

    MappedStatements statements() {
        return statements;
    }

    boolean contains(String name) {
        return classes.containsKey(name);
    }

    ClassFile classOf(Code code) {
        return Objects.requireNonNull(classes.get(code.method().owner()));
    }

    /** Returns the application's classes that are beans. */
    Stream<Class<?>> beanTypes() {
        return beanTypes.stream().filter(type -> classes.containsKey(type.getName()) && !isInactive(type.getName()));
    }

    /**
     * Whether the class is no part of the running application: a component that this context does not have, such as one
     * of another profile, or a test or its helper, which looks at databases from outside on purpose.
     */
    boolean isInactive(String name) {
        return inactive.computeIfAbsent(name, any -> load(name)
                .map(type -> inTestOutput.contains(name)
                        ? !isBean(type) || isTestComponent(type)
                        : AnnotatedElementUtils.hasAnnotation(type, Component.class) && !isBean(type))
                .orElse(inTestOutput.contains(name)));
    }

    private boolean isBean(Class<?> type) {
        return beanTypes.stream().anyMatch(type::isAssignableFrom);
    }

    private static boolean isTestComponent(Class<?> type) {
        return AnnotatedElementUtils.isAnnotated(type, TEST_COMPONENT);
    }

    List<Code> callersOf(Code code) {
        return callers.getOrDefault(code.method(), List.of());
    }

    /** Returns the application's methods among these. A method of an interface has no code. */
    private Stream<Code> calledBy(Collection<Member> uses) {
        return uses.stream().map(this::resolve).flatMap(Optional::stream);
    }

    /** Returns the application's methods that a call can run, with those that override or implement its target. */
    List<Code> implementationsOf(Member call) {
        Optional<Code> declared = resolve(call).or(() -> supertypesOf(call.owner())
                .flatMap(type -> Stream.ofNullable(methods.get(new Member(type, call.name(), call.descriptor()))))
                .findFirst());
        List<String> below = subtypes.getOrDefault(call.owner(), List.of());
        if (below.isEmpty()
                || call.isConstructor()
                || reflect(call).filter(ApplicationCode::cannotBeOverridden).isPresent()) {
            return declared.stream().toList();
        }
        Map<Member, Code> found = new LinkedHashMap<>();
        declared.ifPresent(code -> found.put(code.method(), code));
        below.stream()
                .filter(type -> !isInactive(type))
                .flatMap(type -> resolve(new Member(type, call.name(), call.descriptor())).stream())
                .forEach(code -> found.put(code.method(), code));
        return List.copyOf(found.values());
    }

    private static boolean cannotBeOverridden(Method method) {
        return Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers());
    }

    /** Returns those of its superclasses and interfaces that belong to the application. */
    private Stream<String> supertypesOf(String name) {
        return Stream.ofNullable(classes.get(name))
                .flatMap(type -> Stream.concat(Stream.of(type.superclass()), type.interfaces().stream()))
                .filter(classes::containsKey)
                .flatMap(type -> Stream.concat(Stream.of(type), supertypesOf(type)))
                .distinct();
    }

    Optional<Code> resolve(Member use) {
        for (ClassFile type = classes.get(use.owner()); type != null; type = classes.get(type.superclass())) {
            Code code = methods.get(new Member(type.name(), use.name(), use.descriptor()));
            if (code != null) {
                return Optional.of(code);
            }
        }
        return Optional.empty();
    }

    Optional<Code> codeOf(Method method) {
        return resolve(new Member(method.getDeclaringClass().getName(), method.getName(), descriptorOf(method)));
    }

    /** Returns the first methods and all that can be reached from them, the nearest first. */
    static Collection<Code> reachable(List<Code> first, Function<Code, Stream<Code>> next) {
        Map<Member, Code> seen = new LinkedHashMap<>();
        Deque<Code> waiting = new ArrayDeque<>(first);
        while (!waiting.isEmpty()) {
            Code code = waiting.remove();
            if (seen.putIfAbsent(code.method(), code) == null) {
                next.apply(code).forEach(waiting::add);
            }
        }
        return seen.values();
    }

    /** Returns the method with its annotations, also an inherited one; empty for a constructor, or if its class cannot be loaded. */
    Optional<Method> reflect(Member member) {
        try {
            return load(member.owner()).stream()
                    .flatMap(type -> Stream.<Supplier<Method[]>>of(type::getDeclaredMethods, type::getMethods))
                    .flatMap(candidates -> Stream.of(candidates.get()))
                    .filter(method -> method.getName().equals(member.name())
                            && descriptorOf(method).equals(member.descriptor()))
                    .findFirst();
        } catch (LinkageError absentType) {
            return Optional.empty();
        }
    }

    boolean isBeanMethod(Code method) {
        return reflect(method.method())
                .filter(declared -> AnnotatedElementUtils.hasAnnotation(declared, Bean.class))
                .isPresent();
    }

    boolean isSubtype(String name, Class<?> supertype) {
        return load(name).filter(supertype::isAssignableFrom).isPresent();
    }

    /** Does not initialize the class. One that cannot be loaded cannot run either. */
    Optional<Class<?>> load(String name) {
        return loaded.computeIfAbsent(name, this::forName);
    }

    private Optional<Class<?>> forName(String name) {
        try {
            return Optional.of(ClassUtils.forName(name, loader));
        } catch (ClassNotFoundException | LinkageError absent) {
            return Optional.empty();
        }
    }

    private static String descriptorOf(Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .toMethodDescriptorString();
    }
}
