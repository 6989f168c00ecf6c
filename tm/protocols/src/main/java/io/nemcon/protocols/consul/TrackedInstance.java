package io.nemcon.protocols.consul;

import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.protocols.consul.ConsulInstance.Result;
import io.nemcon.protocols.registry.Registrations;
import java.util.List;

/** An instance at the leader, with the times of its checks. Each change is passed on to the log. Not thread-safe. */
final class TrackedInstance {
    /** The state of one check that is not replicated. */
    final class Timer {
        final Check check;

        /** When its time to live ends, or when it has to run next. */
        long dueNanos;

        boolean running;
        private long criticalSinceNanos;

        private Timer(Check check, long nowNanos) {
            this.check = check;
            this.dueNanos =
                    nowNanos + (check.kind() == Check.Kind.TTL ? check.period().toNanos() : 0);
            this.criticalSinceNanos = nowNanos;
        }

        TrackedInstance owner() {
            return TrackedInstance.this;
        }

        CheckStatus status() {
            return instance.resultOf(check).status();
        }

        boolean wasCriticalTooLong(long nowNanos) {
            return nowNanos - criticalSinceNanos > check.removeAfter().toNanos() && status() == CheckStatus.CRITICAL;
        }

        /** Records a result. Only a new status is logged, because an output may differ each time. */
        void report(Result result, long nowNanos) {
            Result counted = result.status() == CheckStatus.SILENT && mayBeCritical(nowNanos)
                    ? new Result(CheckStatus.CRITICAL, result.output())
                    : result;
            boolean firstOutput = instance.resultOf(check).output().isEmpty() && check.kind() != Check.Kind.TTL;
            if (counted.status() != status()) {
                criticalSinceNanos = nowNanos;
            } else if (!firstOutput) {
                return;
            }
            set(instance.with(check.id(), counted));
        }

        private boolean mayBeCritical(long nowNanos) {
            return instance.has(CheckStatus.CRITICAL) || registrations.mayExpire(key.service(), nowNanos);
        }
    }

    final InstanceKey key;
    final List<Timer> timers;
    private final Registrations registrations;
    private ConsulInstance instance;
    private boolean silent;

    TrackedInstance(ConsulInstance instance, Registrations registrations, long nowNanos) {
        this.instance = instance;
        this.silent = instance.has(CheckStatus.SILENT);
        this.registrations = registrations;
        this.key = instance.key();
        this.timers = instance.checks().stream()
                .map(check -> new Timer(check, nowNanos))
                .toList();
    }

    /** Keeps a client that registers again and again from making its checks run more often. */
    void continueAfter(TrackedInstance former, long nowNanos) {
        long earliestNanos = former.timers.stream()
                .filter(timer -> timer.check.kind() != Check.Kind.TTL)
                .mapToLong(timer -> timer.running ? Long.MAX_VALUE : timer.dueNanos - nowNanos)
                .max()
                .orElse(0);
        long delayNanos = Math.min(earliestNanos, ConsulLimits.CHECK_INTERVAL_LEAST.toNanos());
        timers.stream()
                .filter(timer -> timer.check.kind() != Check.Kind.TTL)
                .forEach(timer -> timer.dueNanos = nowNanos + delayNanos);
    }

    ConsulInstance instance() {
        return instance;
    }

    boolean isSilent() {
        return silent;
    }

    void set(ConsulInstance now) {
        instance = now;
        silent = now.has(CheckStatus.SILENT);
        registrations.put(now.toInstance(), now.toDocument());
    }
}
