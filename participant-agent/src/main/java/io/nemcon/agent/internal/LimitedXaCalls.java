package io.nemcon.agent.internal;

import io.nemcon.core.text.Durations;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the wait for the XA calls of one connection, by making them on another thread. A network timeout is not enough:
 * some drivers have none, and SQL Server's sends these calls over a second connection that it does not reach.
 *
 * <p>A call that takes too long fails as on a lost connection, with XAER_RMFAIL, and may still take effect. All later
 * calls fail at once, so that none can overtake it. Thread-safe.
 */
public final class LimitedXaCalls {

    private static final Logger LOG = LoggerFactory.getLogger(LimitedXaCalls.class);

    /** One thread for each connection in a call. They are not virtual, because a driver may wait in native code. */
    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().name("nemcon-xa-call").daemon().factory());

    private final XAResource driver;
    private final Duration limit;

    /** Describes the call that was given up; null if there is none. */
    private volatile @Nullable String unanswered;

    public LimitedXaCalls(XAResource driver, Duration limit) {
        this.driver = driver;
        this.limit = limit;
    }

    public XAResource asResource() {
        return (XAResource) Proxy.newProxyInstance(
                LimitedXaCalls.class.getClassLoader(),
                new Class<?>[] {XAResource.class},
                (_, method, args) -> call(method, args));
    }

    /** Whether a call was given up, so that the driver may still be waiting in it. */
    public boolean hasGivenUp() {
        return unanswered != null;
    }

    /** Closes the connection: in the background if a call was given up, because the driver may wait for that call. */
    public void close(XAConnection connection) throws SQLException {
        if (!hasGivenUp()) {
            connection.close();
            return;
        }
        THREADS.execute(() -> {
            try {
                connection.close();
            } catch (SQLException | RuntimeException e) {
                LOG.debug("could not close a connection whose XA call was not answered", e);
            }
        });
    }

    private @Nullable Object call(Method method, Object @Nullable [] args) throws Throwable {
        if (!hasGivenUp()) {
            try {
                return Uninterruptible.await(start(method, args), TimeUnit.NANOSECONDS.convert(limit));
            } catch (ExecutionException e) {
                throw e.getCause() instanceof InvocationTargetException ofDriver ? ofDriver.getTargetException() : e;
            } catch (TimeoutException _) {
                unanswered = "XA " + method.getName() + " was not answered within " + Durations.exact(limit.toMillis());
            }
        }
        XAException lost = new XAException(unanswered);
        lost.errorCode = XAException.XAER_RMFAIL;
        throw lost.initCause(new SQLTimeoutException(unanswered, "08006"));
    }

    private CompletableFuture<Object> start(Method method, Object @Nullable [] args) {
        CompletableFuture<Object> answer = new CompletableFuture<>();
        ClassLoader ofCaller = Thread.currentThread().getContextClassLoader();
        THREADS.execute(() -> {
            Thread.currentThread().setContextClassLoader(ofCaller);
            try {
                answer.complete(method.invoke(driver, args));
            } catch (ReflectiveOperationException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }
}
