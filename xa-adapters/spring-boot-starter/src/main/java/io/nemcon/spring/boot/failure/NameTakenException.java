package io.nemcon.spring.boot.failure;

import org.springframework.beans.FatalBeanException;
import org.springframework.beans.factory.config.BeanDefinition;

/** A database was to be a bean of a name that another bean has. */
public class NameTakenException extends FatalBeanException {

    private static final long serialVersionUID = 1L;

    public NameTakenException(String name, BeanDefinition taken) {
        super("nemcon.datasource." + name + " makes a DataSource bean '" + name + "', and another bean has that name: "
                + whose(taken));
    }

    private static String whose(BeanDefinition taken) {
        String type = taken.getBeanClassName() == null ? taken.getFactoryMethodName() : taken.getBeanClassName();
        return type + (taken.getResourceDescription() == null ? "" : ", from " + taken.getResourceDescription());
    }
}
