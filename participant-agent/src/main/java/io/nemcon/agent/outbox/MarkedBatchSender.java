package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.TargetCalls.Results;
import io.nemcon.agent.outbox.TransactionalTarget.Session;
import io.nemcon.agent.outbox.WaitingMessages.FailedDelivery;
import io.nemcon.client.outbox.internal.OutboxTable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends batches to a {@link TransactionalTarget}, as the model {@code marker.pml} does. Delivery thread only.
 *
 * <p>A batch may be read only after {@link #recover}, and after the rows of the batch before it are deleted, because the
 * target keeps only the last marker. No error is believed: after any, the next session's marker tells what has arrived.
 *
 * <p>One refused message fails its whole batch, and the errors do not say reliably which one it was. So the batches are
 * halved until one message fails alone, and only that counts as refused.
 */
final class MarkedBatchSender {

    private static final Logger LOG = LoggerFactory.getLogger(MarkedBatchSender.class);

    private final TransactionalTarget target;
    private final String name;
    private final WaitingMessages messages;

    private @Nullable Session session;
    private int sizeMax = WaitingMessages.BATCH_MAX;
    private boolean hasLeftSome;

    MarkedBatchSender(TransactionalTarget target, String name, WaitingMessages messages) {
        this.target = target;
        this.name = name;
        this.messages = messages;
    }

    /** Opens a session unless there is one, and deletes the rows that an earlier one has delivered. */
    Session recover(OutboxTable table) throws SQLException, InterruptedException {
        if (session != null) {
            return session;
        }
        Session opened = null;
        try {
            opened = target.open(name);
            messages.removeMarked(table, BatchMarker.parse(opened.marker()));
            session = opened;
            return opened;
        } catch (SQLException | InterruptedException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the target is not ready: " + TargetCalls.describe(e), e);
        } finally {
            if (opened != null && session == null) {
                opened.close();
            }
        }
    }

    /** Sends the first of these rows, which have been read after {@link #recover} returned this session. */
    Results send(Session open, List<WaitingMessage> rows) throws InterruptedException {
        List<WaitingMessage> ready = OrderedBatch.deliverable(rows);
        Map<String, String> unavailable = open.unavailable(
                ready.stream().map(row -> row.message().topic()).collect(Collectors.toSet()));
        Results results = new Results(new ArrayList<>(), new ArrayList<>());
        List<WaitingMessage> batch = new ArrayList<>();
        BatchMarker marker = new BatchMarker();
        hasLeftSome = false;
        for (WaitingMessage row : ready) {
            String reason = unavailable.get(row.message().topic());
            if (reason != null) {
                results.failed().add(new FailedDelivery(row, reason));
            } else if (mayJoin(batch, row) && marker.add(row)) {
                batch.add(row);
            } else {
                hasLeftSome = true;
                break;
            }
        }
        if (!batch.isEmpty()) {
            send(open, batch, marker, results);
        }
        return results;
    }

    /** A message that was refused before is not sent with those that were not, so that it fails no innocent one. */
    private boolean mayJoin(List<WaitingMessage> batch, WaitingMessage row) {
        return batch.isEmpty() || (batch.size() < sizeMax && (batch.getFirst().failures() > 0) == (row.failures() > 0));
    }

    private void send(Session open, List<WaitingMessage> batch, BatchMarker marker, Results results)
            throws InterruptedException {
        try {
            open.send(batch.stream().map(WaitingMessage::message).toList(), marker.toString());
            results.delivered().addAll(batch);
            sizeMax = Math.min(WaitingMessages.BATCH_MAX, sizeMax + (sizeMax + 1) / 2);
        } catch (InterruptedException closing) {
            throw closing;
        } catch (Exception e) {
            close();
            hasLeftSome = true;
            if (batch.size() == 1) {
                results.failed().add(new FailedDelivery(batch.getFirst(), TargetCalls.describe(e)));
            } else {
                sizeMax = batch.size() / 2;
                LOG.info("{}: a batch of {} messages has failed, and is split: {}", name, batch.size(), e.toString());
            }
        }
    }

    /** Whether the last {@link #send} has left rows that can be sent at once. */
    boolean takeHasLeftSome() {
        boolean left = hasLeftSome;
        hasLeftSome = false;
        return left;
    }

    void close() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
