package com.example.orders;

import jakarta.transaction.UserTransaction;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Handlers and a job that begin transactions by hand. */
@RestController
public class ManualTransactions {
    private static final long NEVER = 1_000_000_000;

    @Autowired
    private Items items;

    @Autowired
    private PlatformTransactionManager manager;

    @Autowired
    private UserTransaction transaction;

    @PostMapping("/leavesSpringsOpen")
    public void leavesSpringsOpen() {
        manager.getTransaction(null);
        items.insert(7);
    }

    @PostMapping("/leavesTwoOpen")
    public void leavesTwoOpen() {
        leavesSpringsOpen();
        manager.getTransaction(new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
    }

    @PostMapping("/leavesJtasOpen")
    public void leavesJtasOpen() throws Exception {
        transaction.begin();
        items.save(7);
    }

    @PostMapping("/commitsByHand")
    public void commitsByHand() {
        TransactionStatus status = manager.getTransaction(null);
        items.insert(1);
        manager.commit(status);
    }

    @Scheduled(initialDelay = NEVER, fixedDelay = NEVER)
    public void job() {
        leavesSpringsOpen();
    }
}
