package io.nemcon.spring.mybatis;

import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.routing.Routers;
import io.nemcon.spring.scope.Scope;
import io.nemcon.spring.scope.Synchronizations;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.lang.reflect.InvocationTargetException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.Set;
import org.apache.ibatis.cache.Cache;
import org.apache.ibatis.cache.CacheKey;
import org.apache.ibatis.executor.Executor;
import org.apache.ibatis.mapping.BoundSql;
import org.apache.ibatis.mapping.MappedStatement;
import org.apache.ibatis.plugin.Interceptor;
import org.apache.ibatis.plugin.Intercepts;
import org.apache.ibatis.plugin.Invocation;
import org.apache.ibatis.plugin.Signature;
import org.apache.ibatis.reflection.ExceptionUtil;
import org.apache.ibatis.session.ResultHandler;
import org.apache.ibatis.session.RowBounds;
import org.jspecify.annotations.Nullable;
import org.mybatis.spring.SqlSessionUtils;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs around the statements of one MyBatis session, which lasts as long as its outermost method. When a router's key
 * changes, the session's cached rows, reused statements and open batch all belong to the former database.
 *
 * <p>Outside of transactional methods each statement has a session of its own, as it does without Nemcon.
 * A session that ends before its transaction keeps uncommitted rows out of the second-level cache.
 */
@Intercepts({
    @Signature(
            type = Executor.class,
            method = "update",
            args = {MappedStatement.class, Object.class}),
    @Signature(
            type = Executor.class,
            method = "queryCursor",
            args = {MappedStatement.class, Object.class, RowBounds.class}),
    @Signature(
            type = Executor.class,
            method = "query",
            args = {MappedStatement.class, Object.class, RowBounds.class, ResultHandler.class}),
    @Signature(
            type = Executor.class,
            method = "query",
            args = {
                MappedStatement.class,
                Object.class,
                RowBounds.class,
                ResultHandler.class,
                CacheKey.class,
                BoundSql.class
            })
})
final class SessionInterceptor implements Interceptor {

    /** The SQLSTATEs with which a transaction that has ended refuses a new statement. */
    private static final Set<String> REFUSED = Set.of("25000", "40000");

    private final Nemcon nemcon;
    private final Routers routers;

    /** What the routers were asked for by the last statement; null before the first. */
    private @Nullable List<@Nullable Object> lastRequests;

    /** A call that has joined the transaction since the last statement may have written through another session. */
    private int lastJoins;

    SessionInterceptor(Nemcon nemcon, Routers routers) {
        this.nemcon = nemcon;
        this.routers = routers;
    }

    @Override
    public Object intercept(Invocation call) throws Throwable {
        List<@Nullable Object> requests = routers.requests();
        Transaction current = nemcon.transactionManager().getTransaction();
        int joins = current == null ? lastJoins : TransactionControl.of(current).joinCount();
        Executor session = (Executor) call.getTarget();
        Scope scope = Scope.current();
        if (lastRequests != null && (!lastRequests.equals(requests) || joins != lastJoins)) {
            session.flushStatements();
            session.clearLocalCache();
        }
        if (Scope.isOutsideOfMethods()) { // MyBatis ends a session after its statement if Spring does not know it.
            Synchronizations.remove(one -> one.getClass().getEnclosingClass() == SqlSessionUtils.class)
                    .forEach(TransactionSynchronization::suspend);
        }
        lastRequests = requests;
        lastJoins = joins;
        if (joins > 0 && current != null && call.getMethod().getName().equals("update")) {
            TransactionControl.of(current).holdChangesInMemory(); // A batch executor sends its statements later.
        }
        if (call.getArgs()[0] instanceof MappedStatement statement && statement.getCache() != null) {
            if (scope != null
                    && statement.isFlushCacheRequired()
                    && TransactionSynchronizationManager.isSynchronizationActive()) {
                TransactionSynchronizationManager.registerSynchronization(new ClearAtEnd(statement.getCache()));
            }
            boolean seesOwnWrites =
                    scope != null && scope.commitsLater() && scope.control().hasChangedRows();
            if (statement.isUseCache() && (seesOwnWrites || routers.isAnySwitched())) {
                call.getArgs()[0] = withoutSharedCache(statement);
            }
        }
        try {
            return call.proceed();
        } catch (InvocationTargetException wrapped) {
            Throwable failure = ExceptionUtil.unwrapThrowable(wrapped);
            throw hasTimedOut() ? asTimeout(failure) : failure;
        }
    }

    /** The session updates the cache before the commit, which may fail, or come after others have cached the old rows. */
    private record ClearAtEnd(Cache cache) implements TransactionSynchronization {
        @Override
        public void afterCompletion(int status) {
            cache.clear();
        }
    }

    /** The second-level cache tells neither databases nor transactions apart. */
    private static MappedStatement withoutSharedCache(MappedStatement query) {
        String[] resultSets = query.getResultSets();
        return new MappedStatement.Builder(
                        query.getConfiguration(), query.getId(), query.getSqlSource(), query.getSqlCommandType())
                .resource(query.getResource())
                .fetchSize(query.getFetchSize())
                .timeout(query.getTimeout())
                .statementType(query.getStatementType())
                .resultSetType(query.getResultSetType())
                .parameterMap(query.getParameterMap())
                .resultMaps(query.getResultMaps())
                .resultSets(resultSets == null ? null : String.join(",", resultSets))
                .resultOrdered(query.isResultOrdered())
                .databaseId(query.getDatabaseId())
                .lang(query.getLang())
                .cache(query.getCache())
                .flushCacheRequired(query.isFlushCacheRequired())
                .useCache(false)
                .build();
    }

    private boolean hasTimedOut() throws SystemException {
        Transaction current = nemcon.transactionManager().getTransaction();
        return current != null && TransactionControl.of(current).hasTimedOut();
    }

    /** Returns what MyBatis gets from Spring's local transaction managers, and translates to Spring's exceptions. */
    private static Throwable asTimeout(Throwable failure) {
        boolean wasRunning =
                failure instanceof SQLException error && !REFUSED.contains(String.valueOf(error.getSQLState()));
        String message = String.valueOf(failure.getMessage());
        return wasRunning
                ? new SQLTimeoutException(message, failure)
                : new TransactionTimedOutException(message, failure);
    }
}
