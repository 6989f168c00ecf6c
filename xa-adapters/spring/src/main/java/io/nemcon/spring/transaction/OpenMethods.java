package io.nemcon.spring.transaction;

import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** The methods of joined transaction managers that each thread is in. Thread-safe. */
final class OpenMethods {

    /**
     * A method with which managers have entered a transaction, or have left one.
     *
     * @param transaction null if the method runs without one
     */
    record Frame(
            List<Member> members,
            DefaultTransactionStatus status,
            @Nullable Transaction transaction) {
        boolean has(Member member) {
            return members.stream().anyMatch(own -> own.identity() == member.identity());
        }
    }

    /** Outermost first. Spring does not report the end of a method without a transaction, so each status is asked. */
    @SuppressWarnings("ThreadLocalUsage") // each application context has managers of its own
    private final ThreadLocal<List<Frame>> frames = new ThreadLocal<>();

    private List<Frame> open() {
        List<Frame> all = frames.get();
        return all == null
                ? List.of()
                : all.stream().filter(frame -> !frame.status().isCompleted()).toList();
    }

    /** Returns what removes the method again, with all that it has called. */
    Runnable add(Frame frame) {
        List<Frame> outer = open();
        if (frame.transaction() != null || !outer.isEmpty()) {
            frames.set(Stream.concat(outer.stream(), Stream.of(frame)).toList());
        }
        return outer.isEmpty() ? frames::remove : () -> frames.set(outer);
    }

    /** Returns the members that are in a method of this transaction. */
    List<Member> membersIn(Transaction transaction) {
        return open().stream()
                .filter(frame -> transaction.equals(frame.transaction()))
                .flatMap(frame -> frame.members().stream())
                .toList();
    }

    /**
     * Returns the members whose transaction another manager has suspended. Without Nemcon their work would still be part
     * of it. A read-only transaction has nothing to keep together.
     */
    List<Member> displaced() {
        List<Frame> all = open();
        List<Member> displaced = new ArrayList<>(0);
        for (int i = 0; i < all.size() - 1; i++) {
            Frame frame = all.get(i);
            Transaction transaction = frame.transaction();
            List<Frame> later = all.subList(i + 1, all.size());
            if (transaction != null
                    && !transaction.equals(later.get(later.size() - 1).transaction())
                    && !frame.status().isReadOnly()
                    && isOpen(transaction)) {
                frame.members().stream()
                        .filter(member -> later.stream().noneMatch(inner -> inner.has(member)))
                        .forEach(displaced::add);
            }
        }
        return displaced;
    }

    private static boolean isOpen(Transaction transaction) {
        try {
            return transaction.getStatus() == Status.STATUS_ACTIVE
                    || transaction.getStatus() == Status.STATUS_MARKED_ROLLBACK;
        } catch (SystemException unknown) {
            throw new TransactionSystemException("the status of " + transaction + " could not be determined", unknown);
        }
    }
}
