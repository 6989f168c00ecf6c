package com.example.handlers;

import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.io.Reader;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ibatis.annotations.Update;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionTemplate;

/** Catch blocks in transactions. This code is only read, and never runs. */
public final class Sales {
    private static final Logger LOG = LoggerFactory.getLogger(Sales.class);

    private Sales() {}

    public static class SoldOut extends RuntimeException {
        private static final long serialVersionUID = 1;

        SoldOut() {}

        SoldOut(Throwable cause) {
            super(cause);
        }
    }

    public interface OrderMapper {
        void insertOrder();

        @Update("update stock set n = n - 1")
        void take();

        int selectCount();
    }

    public interface Store {
        void sell(JdbcTemplate db);
    }

    public static class PlainStore implements Store {
        @Override
        public void sell(JdbcTemplate db) {
            write(db);
            write(db);
        }
    }

    public static class OtherBean {
        @Transactional
        public void joined(JdbcTemplate db) {
            write(db);
            check(db);
            write(db);
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void separate(JdbcTemplate db) {
            write(db);
            check(db);
            write(db);
        }
    }

    /** Each method is a risk. */
    @Transactional
    public static class Wrong {
        public void helpers(JdbcTemplate db) {
            try {
                write(db);
                check(db);
                write(db);
            } catch (Exception e) {
                log(e);
            }
        }

        public void ownThrow(JdbcTemplate db) {
            try {
                write(db);
                check(db);
            } catch (SoldOut e) {
                log(e);
            }
        }

        public void absentValue(JdbcTemplate db, Optional<String> item) {
            try {
                write(db);
                LOG.info(item.orElseThrow(SoldOut::new));
            } catch (SoldOut e) {
                log(e);
            }
        }

        public void throughInterface(JdbcTemplate db, Store store) {
            try {
                store.sell(db);
            } catch (RuntimeException e) {
                log(e);
            }
        }

        public void loop(JdbcTemplate db, int n) {
            try {
                for (int i = 0; i < n; i += 1000) {
                    write(db);
                }
            } catch (Exception e) {
                log(e);
            }
        }

        public void lambda(EntityManager entities, List<Object> items) {
            try {
                items.forEach(entities::persist);
            } catch (Exception e) {
                log(e);
            }
        }

        public void mapper(OrderMapper orders) {
            try {
                orders.insertOrder();
                orders.take();
            } catch (Exception e) {
                log(e);
            }
        }

        public void multiCatch(JdbcTemplate db, Reader in) {
            try {
                write(db);
                in.reset();
                write(db);
            } catch (DataAccessException | IOException e) {
                log(e);
            }
        }

        public void parseBetween(JdbcTemplate db, String n) {
            try {
                write(db);
                db.update("delete from t where n = ?", Integer.parseInt(n));
            } catch (NumberFormatException e) {
                log(e);
            }
        }

        public void wrappedInside(JdbcTemplate db, Reader in) {
            try {
                write(db);
                read(in);
                write(db);
            } catch (SoldOut e) {
                log(e);
            }
        }

        public void resourcesAndMonitor(PreparedStatement statement) {
            try (statement) {
                synchronized (this) {
                    statement.executeUpdate();
                    statement.executeUpdate();
                }
            } catch (Exception e) {
                log(e);
            }
        }

        public int splitBySwitches(JdbcTemplate db, int n) {
            try {
                write(db);
                switch (n) {
                    case 1:
                        return 5;
                    case 2:
                        return 6;
                    case 3:
                        break;
                    default:
                        return 7;
                }
                switch (n * n) {
                    case 1:
                        return 8;
                    case 90_000:
                        write(db);
                        break;
                    default:
                        return 9;
                }
            } catch (Exception e) {
                log(e);
            } finally {
                LOG.info("done");
            }
            return 0;
        }

        public void rethrowsSometimes(JdbcTemplate db, boolean strict) {
            try {
                write(db);
                write(db);
            } catch (RuntimeException e) {
                if (strict) {
                    throw e;
                }
            }
        }

        public void callsHelper(JdbcTemplate db) {
            inHelper(db);
        }

        private void inHelper(JdbcTemplate db) {
            try {
                write(db);
                write(db);
            } catch (Exception e) {
                log(e);
            }
        }
    }

    /** Each method is a risk. */
    @Component
    public static class OtherForms {
        @jakarta.transaction.Transactional
        public void jakarta(JdbcTemplate db) {
            try {
                write(db);
                write(db);
            } catch (Exception e) {
                log(e);
            }
        }

        public void template(JdbcTemplate db, TransactionTemplate template) {
            template.executeWithoutResult(status -> {
                try {
                    write(db);
                    write(db);
                } catch (Exception e) {
                    log(e);
                }
            });
        }
    }

    /** The methods whose names begin with "commits" are risks. */
    @Component
    public static class ByHand {
        public void commitsAfterCatch(JdbcTemplate db, PlatformTransactionManager manager) {
            TransactionStatus status = manager.getTransaction(null);
            try {
                write(db);
                write(db);
            } catch (RuntimeException e) {
                log(e);
            }
            manager.commit(status);
        }

        public void commitsInFinally(JdbcTemplate db, PlatformTransactionManager manager) {
            TransactionStatus status = manager.getTransaction(null);
            try {
                write(db);
                write(db);
            } finally {
                manager.commit(status);
            }
        }

        public void rollsBack(JdbcTemplate db, PlatformTransactionManager manager) {
            TransactionStatus status = manager.getTransaction(null);
            try {
                write(db);
                write(db);
                manager.commit(status);
            } catch (RuntimeException e) {
                manager.rollback(status);
            }
        }

        public void marksForRollback(JdbcTemplate db, PlatformTransactionManager manager) {
            TransactionStatus status = manager.getTransaction(null);
            try {
                write(db);
                write(db);
            } catch (RuntimeException e) {
                status.setRollbackOnly();
            } finally {
                manager.commit(status);
            }
        }

        public void decidesInFinally(JdbcTemplate db, PlatformTransactionManager manager) {
            TransactionStatus status = manager.getTransaction(null);
            boolean done = false;
            try {
                write(db);
                write(db);
                done = true;
            } finally {
                if (done) {
                    manager.commit(status);
                } else {
                    manager.rollback(status);
                }
            }
        }

        public void catchesBeforeItBegins(JdbcTemplate db, PlatformTransactionManager manager) {
            try {
                write(db);
                write(db);
            } catch (RuntimeException e) {
                log(e);
            }
            manager.commit(manager.getTransaction(null));
        }
    }

    /** No method is a risk. */
    @Transactional
    public static class Correct {
        public void rethrows(JdbcTemplate db) {
            try {
                write(db);
                write(db);
            } catch (RuntimeException e) {
                log(e);
                throw e;
            }
        }

        public void wraps(JdbcTemplate db) {
            try {
                write(db);
                write(db);
            } catch (Exception e) {
                throw new SoldOut(e);
            }
        }

        public void helperThrows(JdbcTemplate db) {
            try {
                write(db);
                write(db);
            } catch (Exception e) {
                fail(e);
            }
        }

        public void marks(JdbcTemplate db) {
            try {
                write(db);
                write(db);
            } catch (Exception e) {
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            }
        }

        public void helperMarks(JdbcTemplate db) {
            try {
                write(db);
                write(db);
            } catch (Exception e) {
                undo();
            }
        }

        public void throwsLater(JdbcTemplate db) {
            int failures = 0;
            try {
                write(db);
                write(db);
            } catch (Exception e) {
                failures++;
            }
            if (failures > 0) {
                throw new SoldOut();
            }
        }

        public void collectsFailures(JdbcTemplate db, int n) {
            List<Exception> failures = new ArrayList<>();
            for (int i = 0; i < n; i++) {
                try {
                    write(db);
                    write(db);
                } catch (Exception e) {
                    failures.add(e);
                }
            }
            if (!failures.isEmpty()) {
                throw new SoldOut();
            }
        }

        public void checksResult(JdbcTemplate db) {
            if (!succeeds(db)) {
                undo();
            }
        }

        private boolean succeeds(JdbcTemplate db) {
            try {
                write(db);
                write(db);
                return true;
            } catch (Exception e) {
                return false;
            }
        }

        public void onlyFinally(PreparedStatement statement) throws SQLException {
            try (statement) {
                synchronized (this) {
                    statement.executeUpdate();
                    statement.executeUpdate();
                }
            } finally {
                LOG.info("done");
            }
        }

        public void optionalWrite(JdbcTemplate db, OrderMapper orders) {
            write(db);
            try {
                check(db);
                write(db);
                LOG.info("{}", orders.selectCount());
            } catch (Exception e) {
                log(e);
            }
            write(db);
        }

        public void oneOfTwoWrites(JdbcTemplate db, OrderMapper orders, boolean isNew) {
            try {
                if (isNew) {
                    orders.insertOrder();
                } else {
                    write(db);
                }
            } catch (Exception e) {
                log(e);
            }
        }

        public void oneWriteForEachItem(JdbcTemplate db, int n) {
            for (int i = 0; i < n; i++) {
                try {
                    write(db);
                } catch (Exception e) {
                    log(e);
                }
            }
        }

        public void databaseFailures(JdbcTemplate db, PreparedStatement statement) {
            try {
                write(db);
                statement.executeUpdate();
                write(db);
            } catch (DuplicateKeyException | SQLException e) {
                log(e);
            }
        }

        public void checkedBeforeAndAfter(JdbcTemplate db, Reader in) {
            try {
                in.reset();
                write(db);
                write(db);
                in.reset();
            } catch (IOException e) {
                log(e);
            }
        }

        public void uncheckedIsRethrown(JdbcTemplate db, Reader in) {
            try {
                in.reset();
                write(db);
                write(db);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                log(e);
            }
        }

        public void parseBefore(JdbcTemplate db, String text) {
            try {
                int n = Integer.parseInt(text);
                write(db);
                db.update("delete from t where n = ?", n);
            } catch (NumberFormatException e) {
                log(e);
            }
        }

        public void checkBefore(JdbcTemplate db) {
            try {
                check(db);
                write(db);
                write(db);
            } catch (SoldOut e) {
                log(e);
            }
        }

        public void otherWork(JdbcTemplate db, Reader in) {
            write(db);
            try {
                read(in);
                read(in);
            } catch (Exception e) {
                log(e);
            }
            write(db);
        }

        public void otherBean(JdbcTemplate db, OtherBean other) {
            try {
                other.joined(db);
            } catch (Exception e) {
                log(e);
            }
        }

        public void transactionForEachItem(JdbcTemplate db, OtherBean other, int n) {
            for (int i = 0; i < n; i++) {
                try {
                    other.separate(db);
                } catch (Exception e) {
                    log(e);
                }
            }
        }

        @Transactional(propagation = Propagation.NEVER)
        public void outside(JdbcTemplate db, TransactionTemplate template) {
            try {
                template.executeWithoutResult(status -> write(db));
                write(db);
            } catch (Exception e) {
                log(e);
            }
        }

        @Transactional(readOnly = true)
        public void readOnly(JdbcTemplate db) {
            try {
                write(db);
                write(db);
            } catch (Exception e) {
                log(e);
            }
        }

        @Transactional(noRollbackFor = SoldOut.class)
        public void intended(JdbcTemplate db) {
            try {
                write(db);
                check(db);
                write(db);
            } catch (SoldOut e) {
                log(e);
            }
        }
    }

    private static void write(JdbcTemplate db) {
        db.update("update stock set n = n - 1");
    }

    private static void check(JdbcTemplate db) {
        if (db.queryForList("select n from stock").isEmpty()) {
            throw new SoldOut();
        }
    }

    private static void read(Reader in) {
        try {
            in.reset();
        } catch (IOException e) {
            throw new SoldOut(e);
        }
    }

    private static void log(Exception e) {
        LOG.info("sale failed: {}", e.getMessage());
    }

    private static void fail(Exception e) {
        throw new SoldOut(e);
    }

    private static void undo() {
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
    }
}
