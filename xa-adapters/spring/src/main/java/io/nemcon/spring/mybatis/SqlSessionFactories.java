package io.nemcon.spring.mybatis;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.routing.Routers;
import io.nemcon.spring.support.EarlyPostProcessor;
import org.apache.ibatis.executor.Executor;
import org.apache.ibatis.plugin.Interceptor;
import org.apache.ibatis.plugin.Invocation;
import org.apache.ibatis.plugin.Plugin;
import org.apache.ibatis.session.SqlSessionFactory;
import org.jspecify.annotations.Nullable;
import org.mybatis.spring.SqlSessionTemplate;
import org.mybatis.spring.support.SqlSessionDaoSupport;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.PriorityOrdered;

/** Adds a {@link SessionInterceptor} to the sessions of each MyBatis session factory. */
public record SqlSessionFactories(BeanFactory beans) implements EarlyPostProcessor, PriorityOrdered {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        SqlSessionFactory factory = factoryOf(bean);
        if (factory != null
                && factory.getConfiguration().getInterceptors().stream().noneMatch(ForEachSession.class::isInstance)) {
            factory.getConfiguration()
                    .addInterceptor(new ForEachSession(beans.getBean(Nemcon.class), beans.getBean(Routers.class)));
        }
        return bean;
    }

    /** An application may declare only a template or its mappers, and no bean for their factory. */
    private static @Nullable SqlSessionFactory factoryOf(Object bean) {
        if (bean instanceof SqlSessionTemplate template) {
            return template.getSqlSessionFactory();
        } else if (bean instanceof SqlSessionDaoSupport mapper) {
            return mapper.getSqlSessionFactory();
        }
        return bean instanceof SqlSessionFactory factory ? factory : null;
    }

    /** MyBatis shares one interceptor between all sessions, but each session needs a state of its own. */
    private record ForEachSession(Nemcon nemcon, Routers routers) implements Interceptor {

        @Override
        public Object plugin(Object target) {
            return target instanceof Executor ? Plugin.wrap(target, new SessionInterceptor(nemcon, routers)) : target;
        }

        @Override
        public Object intercept(Invocation call) throws Throwable {
            return call.proceed();
        }
    }
}
