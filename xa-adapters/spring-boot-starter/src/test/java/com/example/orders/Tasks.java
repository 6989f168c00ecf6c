package com.example.orders;

import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Transactional;

/** Work that runs on another thread. */
public class Tasks {
    @Autowired
    private Items items;

    @Async
    @Transactional
    public void saveLater(int id) {
        items.insert(id);
    }

    @Async
    public void saveAndFail() {
        items.insert(1);
        throw new IllegalStateException("the second step has failed");
    }

    @Async
    public void failWithoutWriting() {
        throw new IllegalStateException("the mail server is down");
    }

    @Transactional
    public void saveWithLambda(Executor executor, Runnable beforeCommit) {
        items.insert(1);
        executor.execute(() -> items.insert(2));
        beforeCommit.run();
    }

    @Transactional
    public void saveAfterLambda(Executor executor) {
        executor.execute(() -> items.insert(2));
        items.insert(1);
    }
}
