package io.nemcon.spring.boot.cloud;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ClassUtils;

/**
 * Decides whether Spring Cloud uses Nemcon's registry. Unless {@code nemcon.discovery.enabled} is set, it does if the
 * application has a group and Spring Cloud's load balancer, and no other registry. Refers to Spring Cloud's types by
 * name, because they may be missing.
 */
final class OnDiscoveryCondition extends SpringBootCondition implements ConfigurationCondition {

    private static final String CLOUD = "org.springframework.cloud.";

    /** These count even if a profile switches them off, so that such a profile does not register with Nemcon. */
    private static final List<String> OTHER_CLIENTS = List.of(
            CLOUD + "netflix.eureka.EurekaDiscoveryClient",
            CLOUD + "consul.discovery.ConsulDiscoveryClient",
            CLOUD + "zookeeper.discovery.ZookeeperDiscoveryClient",
            CLOUD + "kubernetes.commons.discovery.KubernetesDiscoveryProperties",
            "com.alibaba.cloud.nacos.discovery.NacosDiscoveryClient");

    private static final List<String> REGISTRY_TYPES = List.of(
            CLOUD + "client.discovery.DiscoveryClient",
            CLOUD + "client.discovery.ReactiveDiscoveryClient",
            CLOUD + "client.serviceregistry.ServiceRegistry");

    /** Contains the composite and the static discovery clients, which every application has. */
    private static final String BUILT_IN_PACKAGE = CLOUD + "client.discovery.";

    @Override
    public ConfigurationPhase getConfigurationPhase() {
        return ConfigurationPhase.REGISTER_BEAN;
    }

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Binder properties = Binder.get(context.getEnvironment());
        BindResult<Boolean> enabled = properties.bind("nemcon.discovery.enabled", Boolean.class);
        if (enabled.isBound()) {
            return new ConditionOutcome(enabled.get(), "nemcon.discovery.enabled is " + enabled.get());
        }
        if (properties.bind("nemcon.group", String[].class).orElse(new String[0]).length == 0) {
            return ConditionOutcome.noMatch("nemcon.group is not set");
        }
        ClassLoader loader = requireNonNull(context.getClassLoader());
        if (!hasClass(loader, LoadBalancerCacheBypass.MANAGER)) {
            return ConditionOutcome.noMatch("Spring Cloud LoadBalancer is not on the class path");
        }
        return OTHER_CLIENTS.stream()
                .filter(client -> hasClass(loader, client))
                .findFirst()
                .or(() -> otherRegistryBean(requireNonNull(context.getBeanFactory()), loader))
                .map(other -> ConditionOutcome.noMatch("the application has another service registry: " + other))
                .orElseGet(() -> ConditionOutcome.match("the application has a group and no other service registry"));
    }

    private static boolean hasClass(ClassLoader loader, String name) {
        return loader.getResource(ClassUtils.convertClassNameToResourcePath(name) + ".class") != null;
    }

    private static Optional<String> otherRegistryBean(ConfigurableListableBeanFactory beans, ClassLoader loader) {
        return REGISTRY_TYPES.stream()
                .filter(type -> ClassUtils.isPresent(type, loader))
                .map(type -> ClassUtils.resolveClassName(type, loader))
                .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
                .filter(name -> !isBuiltIn(beans, name))
                .findFirst();
    }

    /** Goes by the class that declares the bean, because the declared type of the static client is the interface. */
    private static boolean isBuiltIn(ConfigurableListableBeanFactory beans, String name) {
        MethodMetadata factory = beans.containsBeanDefinition(name)
                        && beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
                ? definition.getFactoryMethodMetadata()
                : null;
        return factory != null && factory.getDeclaringClassName().startsWith(BUILT_IN_PACKAGE);
    }
}
