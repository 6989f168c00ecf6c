package io.nemcon.spring.boot.code;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The packages of the application's own classes: Spring Boot's auto-configuration packages, and those that a class in
 * them names for its component scan. Immutable.
 */
public final class ApplicationPackages {
    /** An application may scan these for components, or have a package above them. */
    private static final List<String> LIBRARIES =
            List.of("org.springframework.", "io.nemcon.spring.", "io.nemcon.client.", "io.nemcon.xa.");

    private static final String LAMBDA = "lambda$";
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** Each ends with a dot. */
    private final List<String> prefixes;

    private ApplicationPackages(Set<String> packages) {
        this.prefixes = packages.stream()
                .filter(name -> !name.isEmpty() && packages.stream().noneMatch(outer -> name.startsWith(outer + ".")))
                .map(name -> name + ".")
                .toList();
    }

    public static ApplicationPackages of(ConfigurableListableBeanFactory beans) {
        Set<String> packages =
                new TreeSet<>(AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of());
        List<AnnotationMetadata> components = Stream.of(beans.getBeanDefinitionNames())
                .map(beans::getBeanDefinition)
                .filter(AnnotatedBeanDefinition.class::isInstance)
                .map(AnnotatedBeanDefinition.class::cast)
                .filter(bean -> bean.getFactoryMethodMetadata() == null)
                .map(AnnotatedBeanDefinition::getMetadata)
                .toList();
        while (true) { // A scanned class can scan further packages.
            ApplicationPackages known = new ApplicationPackages(packages);
            List<String> scanned = components.stream()
                    .filter(component -> known.contain(component.getClassName()))
                    .flatMap(component -> component.getAnnotations().stream(ComponentScan.class))
                    .flatMap(scan -> patternsOf(scan, beans))
                    .flatMap(pattern -> packagesLike(pattern, components))
                    .toList();
            if (!packages.addAll(scanned)) {
                return known;
            }
        }
    }

    private static Stream<String> patternsOf(
            MergedAnnotation<ComponentScan> scan, ConfigurableListableBeanFactory beans) {
        return Stream.concat(
                Stream.of(scan.getStringArray("basePackages"))
                        .map(beans::resolveEmbeddedValue)
                        .flatMap(list -> Stream.of(StringUtils.tokenizeToStringArray(list, ",; \t\n"))),
                Stream.of(scan.getStringArray("basePackageClasses")).map(ClassUtils::getPackageName));
    }

    /** A pattern with a wildcard inside stands for the packages in which it has found components. */
    private static Stream<String> packagesLike(String pattern, List<AnnotationMetadata> components) {
        String name = pattern.replaceFirst("(\\.\\*+)+$", "");
        AntPathMatcher matcher = new AntPathMatcher(".");
        return matcher.isPattern(name)
                ? components.stream()
                        .map(component -> ClassUtils.getPackageName(component.getClassName()))
                        .filter(found -> matcher.match(name + ".**", found))
                : Stream.of(name);
    }

    /** Whether the application has any package. One without {@code @EnableAutoConfiguration} has none. */
    public boolean areKnown() {
        return !prefixes.isEmpty();
    }

    List<String> prefixes() {
        return prefixes;
    }

    /** Whether this qualified name of a class or a method is the application's. */
    public boolean contain(@Nullable String name) {
        return name != null && startsWithAny(name, prefixes) && !startsWithAny(name, LIBRARIES);
    }

    public static boolean startsWithAny(String name, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the qualified name of the method that has called into a framework on this thread; null if that method is
     * a library's.
     *
     * @param isFramework tells by its name whether a class only passes calls on
     */
    public @Nullable String callerOf(Predicate<String> isFramework) {
        return STACK.walk(frames -> frames.filter(frame -> contain(typeOf(frame))
                                || !(frame.getDeclaringClass() == ApplicationPackages.class
                                        || isFramework.test(frame.getClassName())))
                        .findFirst())
                .filter(frame -> contain(typeOf(frame)))
                .map(frame -> typeOf(frame) + "." + sourceNameOf(frame.getMethodName()))
                .orElse(null);
    }

    /** A proxy, such as that of a repository, counts as the application's interface or class that it stands for. */
    private String typeOf(StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        return Proxy.isProxyClass(type)
                ? Stream.of(type.getInterfaces())
                        .map(Class::getName)
                        .filter(this::contain)
                        .findFirst()
                        .orElse("")
                : ClassUtils.getUserClass(type).getName();
    }

    /** The number in the name of a lambda changes with the code around it. */
    private static String sourceNameOf(String method) {
        return method.startsWith(LAMBDA) ? method.substring(LAMBDA.length()).split("\\$", 2)[0] : method;
    }
}
