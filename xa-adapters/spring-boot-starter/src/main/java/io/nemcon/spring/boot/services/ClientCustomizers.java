package io.nemcon.spring.boot.services;

import io.nemcon.services.CalledServices;
import io.nemcon.services.spring.PropagatingRequests;
import io.nemcon.services.webflux.PropagatingWebClient;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.ResolvableType;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Registers a customizer for each kind of HTTP client that Spring Boot gives out. Spring Boot 3 and 4 have the same
 * customizers in different packages, so they are made by their names. Without an order they come last, and see requests
 * that others repeat.
 */
class ClientCustomizers implements ImportBeanDefinitionRegistrar {

    private static final String SPRING_BOOT = "org.springframework.boot.";
    private static final String REST_CLIENT = "org.springframework.web.client.RestClient";
    private static final String WEB_CLIENT = "org.springframework.web.reactive.function.client.WebClient";

    @Override
    public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
        if (ClassUtils.isPresent(REST_CLIENT, getClass().getClassLoader())) {
            register(registry, "web.client.RestClientCustomizer");
            register(registry, "restclient.RestClientCustomizer");
            register(registry, "web.client.RestTemplateCustomizer");
            register(registry, "restclient.RestTemplateCustomizer");
        }
        if (ClassUtils.isPresent(WEB_CLIENT, getClass().getClassLoader())) {
            register(registry, "web.reactive.function.client.WebClientCustomizer");
            register(registry, "webclient.WebClientCustomizer");
        }
    }

    /** Loaded only where there are such clients: an application may call others by gRPC or Dubbo alone. */
    private static final class BlockingClients {

        static void restClient(Object client, CalledServices called) {
            ((RestClient.Builder) client).requestInterceptor(new PropagatingRequests(called));
        }

        static void restTemplate(Object client, CalledServices called) {
            ((RestTemplate) client).getInterceptors().add(new PropagatingRequests(called));
        }
    }

    /** Loaded only where there are such clients. */
    private static final class ReactiveClients {

        static void webClient(Object client, CalledServices called) {
            ((WebClient.Builder) client).apply(new PropagatingWebClient(called));
        }
    }

    private static void register(BeanDefinitionRegistry registry, String name) {
        ClassLoader loader = ClientCustomizers.class.getClassLoader();
        if (ClassUtils.isPresent(SPRING_BOOT + name, loader)) {
            Class<?> type = ClassUtils.resolveClassName(SPRING_BOOT + name, loader);
            RootBeanDefinition definition = new RootBeanDefinition(Customizer.class);
            definition.setTargetType(ResolvableType.forClassWithGenerics(Customizer.class, type));
            definition.getConstructorArgumentValues().addIndexedArgumentValue(0, type);
            registry.registerBeanDefinition("nemcon." + name, definition);
        }
    }

    /** Creates one customizer. A factory bean, because Spring AOT can't generate code for a supplier. */
    static final class Customizer<T> implements FactoryBean<T>, BeanFactoryAware {

        private final Class<T> type;
        private @Nullable BeanFactory beans;

        Customizer(Class<T> type) {
            this.type = type;
        }

        @Override
        public void setBeanFactory(BeanFactory given) {
            beans = given;
        }

        @Override
        public Class<T> getObjectType() {
            return type;
        }

        @Override
        public T getObject() {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    (self, method, arguments) -> switch (method.getName()) {
                        case "customize" -> {
                            addPropagation(
                                    arguments[0], Objects.requireNonNull(beans).getBean(CalledServices.class));
                            yield null;
                        }
                        case "equals" -> self == arguments[0];
                        case "hashCode" -> System.identityHashCode(self);
                        default -> "Nemcon's " + type.getSimpleName();
                    }));
        }

        private void addPropagation(Object client, CalledServices called) {
            switch (type.getSimpleName()) {
                case "RestClientCustomizer" -> BlockingClients.restClient(client, called);
                case "RestTemplateCustomizer" -> BlockingClients.restTemplate(client, called);
                default -> ReactiveClients.webClient(client, called);
            }
        }
    }
}
