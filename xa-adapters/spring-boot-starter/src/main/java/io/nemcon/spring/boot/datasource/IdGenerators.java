package io.nemcon.spring.boot.datasource;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.risk.Risks;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.incrementer.MySQLMaxValueIncrementer;
import org.springframework.util.ClassUtils;

/**
 * Keeps Spring Batch's id generator for MySQL out of the transaction. It asks the data source for a connection of its
 * own and commits that, so that other jobs need not wait for the row. It is private to the job repository, so only the
 * caller tells its request from others.
 */
record IdGenerators(Enlister transactions) implements Enlister {

    /** Allows for proxies and routers between the generator and the database. */
    private static final int FRAMES_MAX = 40;

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** Returns the same enlister if the application has no Spring Batch, because a look at the stack takes time. */
    static Enlister keptOutOf(Enlister transactions) {
        return ClassUtils.isPresent(
                        "org.springframework.batch.core.repository.JobRepository", IdGenerators.class.getClassLoader())
                ? new IdGenerators(transactions)
                : transactions;
    }

    @Override
    public @Nullable Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException {
        return inTransaction() && isGeneratorAsking() ? null : transactions.enlist(resource, factory);
    }

    /** A generator that goes through {@link DataSourceUtils} wants the transaction's connection. */
    private static boolean isGeneratorAsking() {
        return STACK.walk(frames -> frames.limit(FRAMES_MAX)
                .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .takeWhile(type -> type != DataSourceUtils.class)
                .anyMatch(type -> type == MySQLMaxValueIncrementer.class));
    }

    @Override
    public Risks risks() {
        return transactions.risks();
    }

    @Override
    public boolean inTransaction() {
        return transactions.inTransaction();
    }

    @Override
    public void beforeUnenlistedWrite(String resource) throws SQLException {
        transactions.beforeUnenlistedWrite(resource);
    }

    @Override
    public @Nullable String lockThatNeedsGuard() {
        return transactions.lockThatNeedsGuard();
    }

    @Override
    public @Nullable Object runGuarded(Write write) throws SQLException {
        return transactions.runGuarded(write);
    }

    @Override
    public boolean databasesDecide() {
        return transactions.databasesDecide();
    }

    @Override
    public void closed(ResourceName resource) {
        transactions.closed(resource);
    }
}
