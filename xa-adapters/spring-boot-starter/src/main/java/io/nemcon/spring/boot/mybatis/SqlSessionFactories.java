package io.nemcon.spring.boot.mybatis;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.routing.Routers;
import org.apache.ibatis.executor.Executor;
import org.apache.ibatis.plugin.Interceptor;
import org.apache.ibatis.plugin.Invocation;
import org.apache.ibatis.plugin.Plugin;
import org.apache.ibatis.session.SqlSessionFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Adds a {@link SessionInterceptor} to the sessions of each MyBatis session factory. */
public final class SqlSessionFactories implements BeanPostProcessor {

    private final BeanFactory beans;

    public SqlSessionFactories(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof SqlSessionFactory factory
                && factory.getConfiguration().getInterceptors().stream().noneMatch(ForEachSession.class::isInstance)) {
            factory.getConfiguration()
                    .addInterceptor(new ForEachSession(beans.getBean(Nemcon.class), beans.getBean(Routers.class)));
        }
        return bean;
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
