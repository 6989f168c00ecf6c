package io.nemcon.client.lock;

import io.nemcon.client.session.LockClaim;
import io.nemcon.client.session.Sessions;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Topics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An election as an exclusive lock: its holder leads, and the fencing token is the term. */
final class GroupElection implements Election {

    private final Claiming claiming;
    private final ThreadHolds holds;
    private final Sessions sessions;
    private final ElectionWatching watching;
    private final LockName name;

    GroupElection(Claiming claiming, ThreadHolds holds, Sessions sessions, ElectionWatching watching, LockName name) {
        this.claiming = claiming;
        this.holds = holds;
        this.sessions = sessions;
        this.watching = watching;
        this.name = name;
    }

    @Override
    public CompletableFuture<Leadership> stand(String address) {
        List<LockWant> wants = List.of(LockWant.exclusive(name));
        Grant kept = holds.takeBack(claim ->
                claim.acquire().wants().equals(wants) && claim.acquire().note().equals(address));
        if (kept != null) {
            return CompletableFuture.completedFuture(new Led(claiming, holds, kept));
        }
        sessions.claims().requireAllowed();
        CompletableFuture<Leadership> elected = new CompletableFuture<>();
        stand(elected, claiming.acquire(claiming.numberOfItsOwn(), wants, true, Duration.ZERO, address));
        return elected;
    }

    private void stand(CompletableFuture<Leadership> elected, LockCommand.Acquire acquire) {
        sessions.claims().claimSoon(acquire).whenComplete((claim, noSession) -> {
            if (claim == null) {
                watching.tell(() -> elected.completeExceptionally(new LockException(
                        LockException.Kind.UNREACHABLE, name + ": " + noSession.getMessage(), noSession)));
                return;
            }
            elected.whenComplete((leads, cancelled) -> {
                if (cancelled != null) {
                    claim.release();
                }
            });
            claim.answer().thenAccept(result -> answered(elected, acquire, claim, result));
        });
    }

    private void answered(
            CompletableFuture<Leadership> elected, LockCommand.Acquire acquire, LockClaim claim, Result result) {
        if (result instanceof Result.LockGranted) {
            watching.tell(() -> {
                if (!elected.complete(new Led(claiming, holds, new Grant(claim)))) {
                    claim.release();
                }
            });
        } else if (result instanceof Result.SessionEnded && !elected.isDone()) {
            stand(elected, acquire); // again, under the next session
        } else if (!elected.isDone()) {
            watching.tell(() -> elected.completeExceptionally(new LockException(
                    LockException.Kind.REFUSED, name + ": this process is no longer a candidate: " + result)));
        }
    }

    @Override
    public CompletableFuture<@Nullable Leader> leader() {
        return sessions.claims().locks(new LockQuery.Locks(name.value(), "", 1)).thenApply(this::leaderIn);
    }

    @Override
    public AutoCloseable watch(Consumer<@Nullable Leader> listener) {
        return watching.begin(Topics.election(name), listener);
    }

    private @Nullable Leader leaderIn(LockAnswer.Locks found) {
        for (LockAnswer.LockInfo lock : found.locks()) {
            for (LockAnswer.Claimant holder : lock.holders()) {
                if (lock.lock().equals(name) && holder.state() == LockAnswer.ClaimState.HELD) {
                    return new Leader(holder.name(), holder.note(), holder.token());
                }
            }
        }
        return null;
    }

    private static final class Led extends HeldUntilClosed implements Leadership {

        Led(Claiming claiming, ThreadHolds holds, Grant grant) {
            super(claiming, holds, grant, null);
        }

        @Override
        public void onLost(Runnable listener) {
            claim().onLost(listener);
        }
    }
}
