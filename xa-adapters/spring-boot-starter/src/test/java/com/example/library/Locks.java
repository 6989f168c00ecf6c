package com.example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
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

    public void lockInAutoCommitMode() {
        jdbc.update("INSERT INTO locks VALUES (1)");
    }
}
