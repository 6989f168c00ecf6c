package io.nemcon.daemon.loglevel;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.nemcon.admin.LevelRequest;
import io.nemcon.admin.LevelRow;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The log levels of this process that an operator has changed. Each goes back by itself, for a forgotten DEBUG fills a
 * disk. Thread-safe.
 */
final class LogLevels implements AutoCloseable {

    /** Logback has OFF too, after which nobody would hear of a failure. */
    private static final List<Level> LEVELS = List.of(Level.TRACE, Level.DEBUG, Level.INFO, Level.WARN, Level.ERROR);

    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(LogLevels.class);

    /** A logger's own level before the change, null if it had none, and when it comes back. */
    private record Changed(@Nullable Level before, long endNs, Future<?> back) {}

    private final LoggerContext loggers;
    private final Map<String, Changed> changed = new TreeMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "nemcon-log-level");
        thread.setDaemon(true);
        return thread;
    });

    LogLevels(LoggerContext loggers) {
        this.loggers = loggers;
    }

    /**
     * Carries out a request. Returns the levels after that.
     *
     * @throws IllegalArgumentException if it asks for something that does not exist
     */
    synchronized List<LevelRow> answer(LevelRequest request) {
        if (request.level().equals(LevelRequest.RESET)) {
            if (request.logger().isEmpty()) {
                List.copyOf(changed.keySet()).forEach(name -> back(name, request.who()));
            } else {
                back(request.logger(), request.who());
            }
        } else if (!request.level().isEmpty()) {
            change(request);
        }
        return rows();
    }

    private void change(LevelRequest request) {
        Level level = Level.toLevel(request.level(), null);
        if (level == null || !LEVELS.contains(level)) {
            throw new IllegalArgumentException(
                    "there is no log level '" + request.level() + "': use trace, debug, info, warn, error or reset");
        }
        if (request.logger().isBlank()) {
            throw new IllegalArgumentException("a logger name is required, such as " + LevelRequest.OURS);
        }
        if (request.forMs() < 1 || request.forMs() > LevelRequest.LONGEST.toMillis()) {
            throw new IllegalArgumentException("the duration of a log level change must be between 1 ms and "
                    + Durations.exact(LevelRequest.LONGEST.toMillis()));
        }
        String name = request.logger();
        Changed earlier = changed.get(name);
        if (earlier == null && changed.size() == LevelRequest.CHANGED_MAX) {
            throw new IllegalArgumentException("the levels of " + LevelRequest.CHANGED_MAX
                    + " loggers are changed already, which is the limit:" + " reset some");
        }
        if (earlier != null) {
            earlier.back().cancel(false);
        }
        Logger logger = loggers.getLogger(name);
        changed.put(
                name,
                new Changed(
                        earlier == null ? logger.getLevel() : earlier.before(),
                        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(request.forMs()),
                        timer.schedule(() -> timeIsUp(name), request.forMs(), TimeUnit.MILLISECONDS)));
        set(
                logger,
                level,
                "log level of " + name + " is " + level + " for " + Durations.exact(request.forMs()) + ", as "
                        + request.who() + " asked");
    }

    private synchronized void timeIsUp(String name) {
        Changed present = changed.get(name);
        if (present != null && System.nanoTime() - present.endNs() >= 0) { // and not changed anew at this moment
            back(name, "");
        }
    }

    private void back(String name, String who) {
        Changed present = changed.remove(name);
        if (present != null) {
            present.back().cancel(false);
            Logger logger = loggers.getLogger(name);
            set(
                    logger,
                    present.before(),
                    "log level of " + name + " is back to its previous value"
                            + (who.isEmpty() ? "" : ", as " + who + " asked"));
        }
    }

    /**
     * Sets a level, and logs that while a warning is heard, before or after.
     *
     * @param said has names from outside
     */
    private static void set(Logger logger, @Nullable Level level, String said) {
        String message = ForeignText.shown(said);
        boolean heard = LOG.isWarnEnabled();
        if (heard) {
            LOG.warn("{}", message);
        }
        logger.setLevel(level);
        if (!heard) {
            LOG.warn("{}", message);
        }
    }

    private List<LevelRow> rows() {
        List<LevelRow> rows = new ArrayList<>();
        if (!changed.containsKey(LevelRequest.OURS)) {
            String level =
                    loggers.getLogger(LevelRequest.OURS).getEffectiveLevel().toString();
            rows.add(new LevelRow(LevelRequest.OURS, level, level, 0));
        }
        changed.forEach((name, present) -> rows.add(new LevelRow(
                name,
                loggers.getLogger(name).getEffectiveLevel().toString(),
                present.before() == null ? "" : present.before().toString(),
                Math.max(1, TimeUnit.NANOSECONDS.toMillis(present.endNs() - System.nanoTime())))));
        return rows;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
