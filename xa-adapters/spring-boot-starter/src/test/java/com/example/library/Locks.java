package com.example.library;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.MatchAlwaysTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionTemplate;

/** Stands for a library that keeps a table of its own, as ShedLock and Spring Session do. */
public class Locks {
    @Autowired
    private JdbcTemplate jdbc;

    @Autowired
    private PlatformTransactionManager manager;

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void lockByAnnotation() {
        lockInAutoCommitMode();
    }

    public void lockByTemplate() {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        template.executeWithoutResult(status -> lockInAutoCommitMode());
    }

    /** Returns an object behind a JDK proxy, like the job repository of Spring Batch. */
    public Runnable lockBehindInterface() {
        MatchAlwaysTransactionAttributeSource attributes = new MatchAlwaysTransactionAttributeSource();
        attributes.setTransactionAttribute(
                new DefaultTransactionAttribute(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
        ProxyFactory proxy = new ProxyFactory((Runnable) this::lockInAutoCommitMode);
        proxy.addAdvice(new TransactionInterceptor((TransactionManager) manager, attributes));
        return (Runnable) proxy.getProxy();
    }

    public void lockInAutoCommitMode() {
        jdbc.update("INSERT INTO locks VALUES (1)");
    }
}
