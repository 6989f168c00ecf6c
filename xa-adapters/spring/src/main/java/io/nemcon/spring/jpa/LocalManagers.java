package io.nemcon.spring.jpa;

import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodParameter;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionManager;

/**
 * Finds the application's own transaction manager of a persistence unit. That manager is created after the unit, so only
 * the definitions of the beans can be asked. If they leave a doubt the unit stays local, and a change that it would lose
 * in one of Nemcon's transactions fails the commit.
 */
record LocalManagers(ConfigurableListableBeanFactory beans) {

    boolean mayServe(String unit) {
        return Stream.of(beans.getBeanNamesForType(TransactionManager.class, true, false))
                .anyMatch(manager -> mayBeForJpa(beans.getType(manager, false)) && mayBeGiven(manager, unit));
    }

    private static boolean mayBeForJpa(@Nullable Class<?> type) {
        return type == null
                || type.isAssignableFrom(JpaTransactionManager.class)
                || JpaTransactionManager.class.isAssignableFrom(type)
                || type.getSimpleName().contains("Hibernate");
    }

    private boolean mayBeGiven(String manager, String unit) {
        Method factory = beans.containsBeanDefinition(manager)
                        && beans.getMergedBeanDefinition(manager) instanceof RootBeanDefinition definition
                ? definition.getResolvedFactoryMethod()
                : null;
        List<MethodParameter> units = factory == null
                ? List.of()
                : Stream.of(factory.getParameters())
                        .filter(parameter -> EntityManagerFactory.class.isAssignableFrom(parameter.getType())
                                || AbstractEntityManagerFactoryBean.class.isAssignableFrom(parameter.getType()))
                        .map(MethodParameter::forParameter)
                        .toList();
        return units.isEmpty()
                || units.stream().anyMatch(parameter -> candidatesFor(parameter).contains(unit));
    }

    private List<String> candidatesFor(MethodParameter parameter) {
        DependencyDescriptor dependency = new DependencyDescriptor(parameter, true);
        List<String> all = Stream.of(beans.getBeanNamesForType(parameter.getParameterType(), true, false))
                .filter(name -> beans.isAutowireCandidate(name, dependency))
                .map(BeanFactoryUtils::transformedBeanName)
                .toList();
        List<String> primary = all.stream()
                .filter(name -> beans.containsBeanDefinition(name)
                        && beans.getMergedBeanDefinition(name).isPrimary())
                .toList();
        return primary.isEmpty() ? all : primary;
    }
}
