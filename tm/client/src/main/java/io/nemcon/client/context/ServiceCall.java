package io.nemcon.client.context;

import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One call that this process sends to a service in a transaction, from {@link Propagation#beginCall}. Thread-safe. */
public interface ServiceCall {

    /** Name of the header that lists the participants which the caller knows of. */
    String PARTICIPANTS_HEADER = "nemcon-participants";

    /** Name of the header that is the same for all calls of one transaction, so that proxies can hash on it. */
    String ID_HEADER = "nemcon-tx-id";

    /** The names of all headers that a call sends. */
    List<String> HEADERS = List.of(TransactionContext.HEADER, NumberedCall.HEADER, PARTICIPANTS_HEADER, ID_HEADER);

    /** Returns the transaction and the number of the call. */
    NumberedCall numbered();

    /** Returns this process, and then all others that are known to take part in the transaction. */
    default List<Participant> participants() {
        return List.of();
    }

    /** Gives name and value of each header that the call has to send. */
    default void forEachHeader(BiConsumer<String, String> header) {
        NumberedCall call = numbered();
        header.accept(TransactionContext.HEADER, call.transactionHeader());
        header.accept(NumberedCall.HEADER, call.numberHeader());
        header.accept(PARTICIPANTS_HEADER, call.numberHeader() + "-" + Participant.format(participants()));
        header.accept(ID_HEADER, call.context().gtrid().toString());
    }

    /** Takes the receipt of the reply, whether the call has succeeded or not. */
    default void received(Receipt receipt) {}

    /**
     * Notes that the call has succeeded without a receipt for a join. Nemcon then asks the group whether the service
     * has joined, and reports it if not. Does not block.
     *
     * @param service names the service, for messages
     * @param mustJoin whether the transaction has to roll back in that case
     */
    default void succeededWithoutReceipt(String service, boolean mustJoin) {}

    /**
     * Takes the reply to an HTTP request. Only a request that may change something must have joined. The statuses 502,
     * 503 and 504 mark the transaction for rollback, because a proxy may have lost the service's reply.
     */
    default void repliedOverHttp(String service, String method, int status, @Nullable String receiptHeader) {
        replied(service, status / 100 == 2, !List.of("GET", "HEAD", "OPTIONS").contains(method), receiptHeader);
    }

    /** Takes a reply with the value of its header {@value Receipt#HEADER}, or null if it has none. */
    default void replied(String service, boolean succeeded, boolean mayWrite, @Nullable String receiptHeader) {
        Receipt receipt = Receipt.parse(receiptHeader, numbered());
        if (receipt != null) {
            received(receipt);
        }
        boolean confirmed = receipt != null
                && (receipt.kind() == Receipt.Kind.JOINED || receipt.kind() == Receipt.Kind.INDEPENDENT);
        if (succeeded && !confirmed) {
            succeededWithoutReceipt(service, mayWrite && receipt == null);
        }
    }

    /** Parses the header {@value #PARTICIPANTS_HEADER}. One that was passed on from another call counts as empty. */
    static List<Participant> parseParticipants(@Nullable String header, NumberedCall call) {
        String start = call.numberHeader() + "-";
        return header != null && header.startsWith(start)
                ? Participant.parse(header.substring(start.length()))
                : List.of();
    }
}
