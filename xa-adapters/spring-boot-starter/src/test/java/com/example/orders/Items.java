package com.example.orders;

import com.example.library.Locks;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The transactional methods of an application. An item with a negative id is rejected by the database. */
public class Items {
    @Autowired
    private JdbcTemplate jdbc;

    @Autowired
    private PlatformTransactionManager manager;

    @Autowired
    private ApplicationEventPublisher events;

    @Autowired
    private Locks locks;

    /** An event whose listener saves an item after the commit. */
    public record Saved(int next) {}

    /** An event whose listener runs some work after the commit. */
    public record Committed(Runnable work) {}

    public void insert(int id) {
        jdbc.update("INSERT INTO item VALUES (?)", id);
    }

    @Transactional
    public void save(int id) {
        insert(id);
    }

    @Transactional
    public void saveOther(int id) {
        insert(id);
    }

    @Transactional
    public void saveAndThen(int id, Runnable work) {
        insert(id);
        work.run();
    }

    @Transactional
    public void startJob() {
        jdbc.update("INSERT INTO job VALUES ('started')");
    }

    @Transactional
    public void endJob(String state) {
        markJob(state);
    }

    public void markJob(String state) {
        jdbc.update("UPDATE job SET state = ?", state);
    }

    @Transactional
    public void reject() {
        throw new IllegalStateException("the item is sold out");
    }

    public void delete(int id) {
        jdbc.update("DELETE FROM item WHERE id = ?", id);
    }

    @Transactional
    public void deleteNothing() {
        jdbc.update("DELETE FROM item WHERE id = 99");
    }

    @Transactional(noRollbackFor = IllegalStateException.class)
    public void countAttemptAndFail() {
        insert(1);
        throw new IllegalStateException("the password is wrong");
    }

    @Transactional(readOnly = true)
    public void readAndThen(Runnable work) {
        work.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void audit(int id) {
        insert(id);
    }

    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public void saveWithoutTransaction(int id) {
        insert(id);
    }

    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public void lockWithoutTransaction() {
        locks.lockInAutoCommitMode();
    }

    public void saveInTemplate(int id) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        template.executeWithoutResult(status -> insert(id));
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public int countSeparately() {
        return jdbc.queryForObject("SELECT count(*) FROM item", Integer.class);
    }

    @Transactional
    public void saveAndPublish(int next) {
        insert(1);
        events.publishEvent(new Saved(next));
    }

    @TransactionalEventListener
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void onSaved(Saved event) {
        insert(event.next());
    }

    @Transactional
    public void saveAndAfterwards(Runnable work) {
        insert(1);
        events.publishEvent(new Committed(work));
    }

    @TransactionalEventListener
    public void onCommitted(Committed event) {
        event.work().run();
    }

    @Transactional
    public void saveWithCallback(int next) {
        insert(1);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                insert(next);
            }
        });
    }
}
