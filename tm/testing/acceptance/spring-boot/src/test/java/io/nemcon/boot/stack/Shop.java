package io.nemcon.boot.stack;

import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import com.baomidou.mybatisplus.core.toolkit.GlobalConfigUtils;
import com.baomidou.mybatisplus.spring.MybatisSqlSessionFactoryBean;
import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.CacheNamespace;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.session.ExecutorType;
import org.apache.ibatis.session.SqlSessionFactory;
import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.domain.EntityScan;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A running application that keeps items in its primary data source, with or without Nemcon. */
final class Shop implements AutoCloseable {

    /** How the application reaches its data source. */
    enum Access {
        JDBC_TEMPLATE,
        MYBATIS_PLUS,
        JPA
    }

    public interface Items extends BaseMapper<Item> {
        @Select("${sql}")
        long query(String sql);
    }

    @CacheNamespace
    public interface CachedItems {
        @Select("select count(*) from item")
        long count();
    }

    @ImportAutoConfiguration({
        NemconAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        TransactionAutoConfiguration.class
    })
    static class Basics {}

    @ImportAutoConfiguration(HibernateJpaAutoConfiguration.class)
    @EntityScan(basePackageClasses = Item.class)
    static class Jpa {}

    static class MyBatis {
        @Bean
        SqlSessionFactory sqlSessionFactory(DataSource source) throws Exception {
            MybatisSqlSessionFactoryBean bean = new MybatisSqlSessionFactoryBean();
            bean.setDataSource(source);
            bean.setGlobalConfig(GlobalConfigUtils.defaults().setBanner(false));
            SqlSessionFactory factory = bean.getObject();
            factory.getConfiguration().addMapper(Items.class);
            factory.getConfiguration().addMapper(CachedItems.class);
            return factory;
        }

        /** Has the factory created while the post-processors are, as the filter of Apache Shiro does. */
        @Bean
        static BeanPostProcessor early(SqlSessionFactory factory) {
            return new BeanPostProcessor() {};
        }
    }

    private final ConfigurableApplicationContext context;
    private final Access access;
    private final Items mapper;
    private final EntityManager entities;

    /** @param sources the DataSource beans by their names; "dataSource" is the primary one */
    Shop(boolean nemcon, Access access, Map<String, DataSource> sources, String... properties) {
        SpringApplicationBuilder application = new SpringApplicationBuilder(Basics.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties("nemcon.enabled=" + nemcon, "nemcon.in-memory=true")
                .properties(properties)
                .initializers((GenericApplicationContext beans) -> sources.forEach((name, source) -> beans.registerBean(
                        name, DataSource.class, () -> source, bean -> bean.setPrimary(name.equals("dataSource")))));
        if (access != Access.JDBC_TEMPLATE) {
            application.sources(access == Access.JPA ? Jpa.class : MyBatis.class);
        }
        this.context = application.run();
        this.access = access;
        this.mapper = access == Access.MYBATIS_PLUS ? mapper(ExecutorType.SIMPLE) : null;
        this.entities = access == Access.JPA
                ? SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class))
                : null;
    }

    Items mapper(ExecutorType type) {
        return new SqlSessionTemplate(context.getBean(SqlSessionFactory.class), type).getMapper(Items.class);
    }

    CachedItems cachedItems() {
        return new SqlSessionTemplate(context.getBean(SqlSessionFactory.class)).getMapper(CachedItems.class);
    }

    void lock(String name) {
        try {
            context.getBean(Nemcon.class).userTransaction().lock(name);
        } catch (InterruptedException unexpected) {
            throw new AssertionError(unexpected);
        }
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    DataSource source(String name) {
        return context.getBean(name, DataSource.class);
    }

    JdbcTemplate jdbc() {
        return new JdbcTemplate(source("dataSource"));
    }

    /** Returns the id. */
    int add(int id) {
        switch (access) {
            case JDBC_TEMPLATE -> jdbc().update("insert into item (id) values (?)", id);
            case MYBATIS_PLUS -> mapper.insert(new Item(id));
            case JPA -> inTransaction(() -> entities.persist(new Item(id)));
        }
        return id;
    }

    long count() {
        return switch (access) {
            case JDBC_TEMPLATE -> jdbc().queryForObject("select count(*) from item", Long.class);
            case MYBATIS_PLUS -> mapper.selectCount(null);
            case JPA ->
                entities.createQuery("select count(i) from Item i", Long.class).getSingleResult();
        };
    }

    TransactionTemplate transaction() {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    void inTransaction(Runnable work) {
        transaction().executeWithoutResult(status -> work.run());
    }

    <T> T fromTransaction(Supplier<T> work) {
        return transaction().execute(status -> work.get());
    }

    @Override
    public void close() {
        context.close();
    }

    List<RiskKind> risks() {
        return bean(Nemcon.class).risks().needingAttention().stream()
                .map(Risk::kind)
                .toList();
    }
}
