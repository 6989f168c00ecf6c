package io.nemcon.spring.support;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;

/**
 * A post-processor that has an order, so that Spring registers it before those without one. Some of those, such as
 * Shiro's filter, create the application's beans early. Among the ordered ones it comes last.
 */
public interface EarlyPostProcessor extends BeanPostProcessor, Ordered {

    @Override
    default int getOrder() {
        return LOWEST_PRECEDENCE;
    }
}
