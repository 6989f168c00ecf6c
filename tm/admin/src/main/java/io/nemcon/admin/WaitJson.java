package io.nemcon.admin;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonText;
import io.nemcon.core.deadlock.BlockedTransaction;
import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.id.Gtrid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Transactions that wait in databases, as {@link JsonText} writes them. */
public final class WaitJson {

    private WaitJson() {}

    public record RowWaits(
            @Doc("The first 1,000, with one element for each blocker.")
            List<RowWait> waits) {

        public static RowWaits of(List<BlockedTransaction> blocked) {
            return new RowWaits(blocked.stream().map(RowWait::of).toList());
        }
    }

    public record RowWait(
            WaitingParty waiter,
            @Doc("The database in which it waits.") String resource,
            @Doc("Time since its statement began.") long ageMs,

            @Doc("The transaction that it waits for. Known only if that one waits too, or is prepared.") @Nullable
            WaitingParty holder,

            @Doc("Otherwise the server's id of the connection that it waits for.") @Nullable
            Long connection) {

        static RowWait of(BlockedTransaction one) {
            return new RowWait(
                    WaitingParty.of(one.gtrid(), one.application()),
                    one.resource().value(),
                    one.waitedMs(),
                    one.holder() instanceof LockHolder.Transaction known
                            ? WaitingParty.of(known.gtrid(), one.holderApplication())
                            : null,
                    one.holder() instanceof LockHolder.Connection unknown ? unknown.id() : null);
        }
    }

    public record WaitingParty(
            @Doc("The id of the transaction.") String tx,
            @Doc("The session that began it.") String session,
            @Doc("Its sequence number in that session.") long transaction,
            @Doc("The name of the application.") String name) {

        static WaitingParty of(Gtrid gtrid, String name) {
            return new WaitingParty(gtrid.toString(), gtrid.session().toString(), gtrid.sequence(), name);
        }
    }
}
