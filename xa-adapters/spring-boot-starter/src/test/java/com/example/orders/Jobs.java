package com.example.orders;

import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Jobs that are never due by themselves. A test runs their tasks. */
@EnableScheduling
public final class Jobs {
    private static final long NEVER = Integer.MAX_VALUE;

    @Autowired
    private Items items;

    @Scheduled(initialDelay = NEVER, fixedDelay = NEVER)
    @SuppressWarnings("UnusedMethod") // Spring calls it.
    private void twoTransactions() {
        items.save(1);
        items.saveOther(-1);
    }

    @Scheduled(initialDelay = NEVER, fixedDelay = NEVER)
    public void autoCommit() {
        items.insert(1);
        items.insert(-1);
    }

    @Scheduled(initialDelay = NEVER, fixedDelay = NEVER)
    public void transactionForEachItem() {
        List.of(1, -1, 2).forEach(items::save);
    }

    @Scheduled(initialDelay = NEVER, fixedDelay = NEVER)
    public void success() {
        items.save(1);
        items.saveOther(2);
    }
}
