package io.nemcon.core.ledger;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats locks for transcripts. */
final class LockLines {

    private final StoryNames cast;

    LockLines(StoryNames cast) {
        this.cast = cast;
    }

    String result(Result result) {
        if (result instanceof Result.LockGranted granted) {
            return "granted, as " + cast.nameOfToken(granted.token());
        } else if (result instanceof Result.LockQueued) {
            return "waits";
        } else if (result instanceof Result.LockTaken) {
            return "taken";
        } else if (result instanceof Result.LockDeadlock deadlock) {
            return "deadlock: " + cast.describe(deadlock.cycle());
        }
        throw new IllegalArgumentException("no words for " + result);
    }

    String effect(Effect effect) {
        if (effect instanceof Effect.LockGranted granted) {
            return "-> " + cast.name(granted.session()) + ":" + granted.claim() + " is granted";
        } else if (effect instanceof Effect.LockAskedBack asked) {
            return "-> " + asked.lock() + " is asked back from "
                    + asked.holders().stream()
                            .map(holder -> cast.name(holder.session()) + ":" + holder.claim())
                            .collect(Collectors.joining(", "));
        } else if (effect instanceof Effect.LockForced forced) {
            return "-> " + forced.who() + " took " + forced.lock() + " from " + cast.name(forced.session()) + ":"
                    + forced.claim() + ": " + forced.why();
        }
        throw new IllegalArgumentException("no words for " + effect);
    }

    List<String> answer(Answer answer) {
        List<String> lines = new ArrayList<>();
        if (answer instanceof LockAnswer.Claims claims) {
            claims.claims()
                    .forEach(claim -> lines.add(claim.claim() + " " + claim.state()
                            + (claim.token() == 0 ? "" : ", " + cast.nameOfToken(claim.token()))));
        } else if (answer instanceof LockAnswer.Locks locks) {
            locks.locks().forEach(lock -> {
                lines.add(lock.lock() + (lock.capacity() == LockWant.WHOLE ? "" : " of " + lock.capacity()) + ": "
                        + lock.holderCount() + " hold it, " + lock.waiterCount() + " wait");
                lock.holders().forEach(holder -> lines.add("  " + claimant(holder)));
                lock.waiters().forEach(waiter -> lines.add("  " + claimant(waiter)));
            });
            lines.add(locks.locks().size() + " listed" + (locks.more() ? ", and more" : ""));
        }
        return lines;
    }

    private String claimant(LockAnswer.Claimant claimant) {
        String permits = claimant.permits() == LockWant.WHOLE ? "alone" : claimant.permits() + " permits";
        return claimant.state() + " " + cast.name(claimant.session()) + ":" + claimant.claim() + " " + permits
                + (claimant.sequence() == 0 ? "" : " for " + claimant.name() + "." + claimant.sequence())
                + ", for " + claimant.ageMs() + " ms"
                + (claimant.note().isEmpty() ? "" : ", " + claimant.note());
    }
}
