package io.nemcon.programs;

import io.nemcon.spring.boot.lock.ScheduledOnce;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.ibatis.session.SqlSessionFactory;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** The beans of an application that runs programs, written as they are without Nemcon, except for the job. */
@EnableAutoConfiguration
@Import(Application.Entries.class)
class Application {

    static final String QUEUE = "${spring.application.name}";

    /** The routing key of each thread. */
    static final ThreadLocal<Integer> KEY = new ThreadLocal<>();

    record Event(Consumer<TransactionPhase> listener) {}

    @RestController
    static class Entries {

        volatile Run current;

        @PostMapping("/{kind}/{request}")
        void serve(@PathVariable("request") int request) throws Exception {
            current.enter(request);
        }

        @JmsListener(destination = QUEUE)
        void listen(String message) throws Exception {
            current.enter(0);
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void beforeCommit(Event event) {
            event.listener().accept(TransactionPhase.BEFORE_COMMIT);
        }

        @TransactionalEventListener
        void afterCommit(Event event) {
            event.listener().accept(TransactionPhase.AFTER_COMMIT);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        void afterRollback(Event event) {
            event.listener().accept(TransactionPhase.AFTER_ROLLBACK);
        }
    }

    abstract static class Job {

        final BlockingQueue<Run> runs = new LinkedBlockingQueue<>();
        private boolean hasFailed;

        /** The run after a failure does nothing, so that the pause before a retry does not grow. */
        void runNext() throws Exception {
            Run next = hasFailed ? null : runs.poll(1, TimeUnit.SECONDS);
            hasFailed = next != null;
            if (next != null) {
                next.enter(0);
            }
        }
    }

    @EnableScheduling
    static class SpringsJob extends Job {
        @Scheduled(fixedDelay = 1)
        void run() throws Exception {
            runNext();
        }
    }

    static class NemconsJob extends Job {
        @ScheduledOnce(
                name = "${spring.application.name}",
                cron = "* * * * * *",
                catchUp = 10_000,
                dataSource = "${job.database}")
        void run() throws Exception {
            runNext();
        }
    }

    /** Open-in-view, for the requests below one path. */
    @Bean
    WebMvcConfigurer views(ListableBeanFactory beans) {
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                for (EntityManagerFactory unit :
                        beans.getBeansOfType(EntityManagerFactory.class).values()) {
                    OpenEntityManagerInViewInterceptor view = new OpenEntityManagerInViewInterceptor();
                    view.setEntityManagerFactory(unit);
                    registry.addWebRequestInterceptor(view).addPathPatterns("/view/*");
                }
            }
        };
    }

    @Bean
    SqlSessionFactory sessions(DataSource source) throws Exception {
        SqlSessionFactoryBean factory = new SqlSessionFactoryBean();
        factory.setDataSource(source);
        SqlSessionFactory sessions = factory.getObject();
        List.of(Mappers.Items.class, Mappers.Prices.class).forEach(sessions.getConfiguration()::addMapper);
        return sessions;
    }

    static class Routed {
        @Bean
        DataSource first(@Value("${first.url}") String url) {
            return DataSourceBuilder.create().url(url).build();
        }

        @Bean
        DataSource second(@Value("${second.url}") String url) {
            return DataSourceBuilder.create().url(url).build();
        }

        @Bean
        @Primary
        DataSource router(@Qualifier("first") DataSource first, @Qualifier("second") DataSource second) {
            AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return KEY.get();
                }
            };
            router.setTargetDataSources(Map.of(0, first, 1, second));
            router.setDefaultTargetDataSource(first);
            return router;
        }
    }

    static class TwoManagers {
        @Bean
        @Primary
        DataSource first(@Value("${first.url}") String url) {
            return DataSourceBuilder.create().url(url).build();
        }

        @Bean
        DataSource second(@Value("${second.url}") String url) {
            return DataSourceBuilder.create().url(url).build();
        }

        @Bean
        @Primary
        LocalContainerEntityManagerFactoryBean firstUnit(@Qualifier("first") DataSource source) {
            return unit(source);
        }

        @Bean
        LocalContainerEntityManagerFactoryBean secondUnit(@Qualifier("second") DataSource source) {
            return unit(source);
        }

        private static LocalContainerEntityManagerFactoryBean unit(DataSource source) {
            LocalContainerEntityManagerFactoryBean unit = new LocalContainerEntityManagerFactoryBean();
            unit.setDataSource(source);
            unit.setPackagesToScan(Item.class.getPackageName());
            unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            return unit;
        }

        @Bean
        @Primary
        JpaTransactionManager firstManager(@Qualifier("firstUnit") EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }

        @Bean
        JpaTransactionManager secondManager(@Qualifier("secondUnit") EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }
    }
}
