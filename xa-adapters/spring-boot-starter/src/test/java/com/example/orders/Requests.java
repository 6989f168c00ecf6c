package com.example.orders;

import com.example.library.Locks;
import java.io.IOException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.async.AsyncRequestNotUsableException;

/** Handlers that commit in pieces, and correct ones that resemble them. */
@RestController
public class Requests {
    @Autowired
    private Items items;

    @Autowired
    private Locks locks;

    /** Answers with the status 200, and records the failure. */
    @RestControllerAdvice
    public static class Advice {
        @Autowired
        private Items items;

        @ExceptionHandler(UnsupportedOperationException.class)
        public String handle() {
            items.saveOther(9);
            return "sorry";
        }
    }

    @PostMapping("/twoTransactions")
    public void twoTransactions() {
        items.save(1);
        items.saveOther(-1);
    }

    @PostMapping("/autoCommit")
    public void autoCommit() {
        items.insert(1);
        throw new IllegalStateException("the second step has failed");
    }

    @PostMapping("/errorStatus")
    public ResponseEntity<Void> errorStatus() {
        ignoringFailure(this::autoCommit);
        return ResponseEntity.internalServerError().build();
    }

    @PostMapping("/handledByAdvice")
    public void handledByAdvice() {
        items.save(1);
        throw new UnsupportedOperationException();
    }

    @PostMapping("/caughtRollback")
    public void caughtRollback() {
        items.save(1);
        ignoringFailure(items::reject);
    }

    @PostMapping("/caughtWrite")
    public void caughtWrite() {
        items.insert(1);
        ignoringFailure(() -> items.insert(-1));
    }

    @PostMapping("/failedListener")
    public void failedListener() {
        items.saveAndPublish(-1);
    }

    @PostMapping("/listenerFailsBeforeItsWrite")
    public void listenerFailsBeforeItsWrite() {
        items.saveAndAfterwards(() -> items.insert(Integer.parseInt("two")));
    }

    @PostMapping("/listenerWrites")
    public void listenerWrites() {
        items.saveAndAfterwards(() -> items.insert(2));
    }

    @PostMapping("/success")
    public void success() {
        items.save(1);
        items.saveOther(2);
    }

    @PostMapping("/oneTransaction")
    public void oneTransaction() {
        items.saveAndThen(1, () -> items.save(-1));
    }

    @PostMapping("/firstWriteFails")
    public void firstWriteFails() {
        items.insert(-1);
    }

    @PostMapping("/retryFirst")
    public void retryFirst() {
        ignoringFailure(() -> items.save(-1));
        items.save(1);
    }

    @PostMapping("/retrySecond")
    public void retrySecond() {
        items.save(1);
        ignoringFailure(() -> items.saveOther(-1));
        items.saveOther(2);
    }

    @PostMapping("/noRowChanged")
    public void noRowChanged() {
        items.deleteNothing();
        throw new IllegalStateException("there is no such item");
    }

    @PostMapping("/noRollbackFor")
    public void noRollbackFor() {
        items.countAttemptAndFail();
    }

    @PostMapping("/failureIsRecorded")
    public void failureIsRecorded() {
        try {
            items.save(-1);
        } catch (DataAccessException failed) {
            items.saveOther(2);
            throw failed;
        }
    }

    @PostMapping("/onlyAdviceWrites")
    public void onlyAdviceWrites() {
        throw new UnsupportedOperationException();
    }

    @PostMapping("/clientLeaves")
    public void clientLeaves() throws IOException {
        items.save(1);
        throw new AsyncRequestNotUsableException("the client has left");
    }

    @PostMapping("/libraryWrites")
    public void libraryWrites() {
        locks.lockByAnnotation();
        locks.lockByTemplate();
        locks.lockInAutoCommitMode();
        items.reject();
    }

    @PostMapping("/acceptedAudit")
    public void acceptedAudit() {
        items.audit(2);
        items.saveAndThen(1, () -> {
            items.audit(3);
            items.reject();
        });
    }

    @PostMapping("/statusInFinally")
    public void statusInFinally() {
        items.startJob();
        try {
            items.save(-1);
        } finally {
            items.endJob("ended");
        }
    }

    @PostMapping("/statusInCatch")
    public void statusInCatch() {
        items.startJob();
        try {
            items.save(-1);
            items.markJob("done");
        } catch (DataAccessException failed) {
            items.markJob("failed");
        }
    }

    @PostMapping("/firstPartIsUndone")
    public void firstPartIsUndone() {
        items.save(1);
        try {
            items.reject();
        } catch (IllegalStateException failed) {
            items.delete(1);
            throw failed;
        }
    }

    @PostMapping("/statusLeavesItem")
    public void statusLeavesItem() {
        items.startJob();
        try {
            items.save(1);
            items.reject();
        } finally {
            items.endJob("ended");
        }
    }

    @PostMapping("/statusIgnoresFailure")
    public void statusIgnoresFailure() {
        items.startJob();
        ignoringFailure(items::reject);
        items.endJob("done");
    }

    @PostMapping("/onlyStarted")
    public void onlyStarted() {
        items.startJob();
        items.reject();
    }

    private static void ignoringFailure(Runnable work) {
        try {
            work.run();
        } catch (DataAccessException | IllegalStateException ignored) {
            // The handler goes on.
        }
    }
}
