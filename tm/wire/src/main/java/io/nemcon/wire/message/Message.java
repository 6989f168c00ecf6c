package io.nemcon.wire.message;

import java.util.Locale;

/**
 * The body of one frame. The frame's checksum was right when it is parsed, but its content may come from a stranger.
 */
public sealed interface Message
        permits Hello, Challenge, Proof, Welcome, Refusal, Call, ReplyMessage, Push, Beat, Bye, UnknownMessage {

    /**
     * Reads a message that an {@link Envelope} of this release or another one has written. Unknown fields are skipped.
     */
    static Message read(byte[] body) throws NoMessageException {
        FieldReader in = new FieldReader(body, 0, body.length);
        Message message = new UnknownMessage();
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            message = switch (field) {
                case Hello.NUMBER -> Hello.read(in.message());
                case Challenge.NUMBER -> Challenge.read(in.message());
                case Proof.NUMBER -> Proof.read(in.message());
                case Welcome.NUMBER -> Welcome.read(in.message());
                case Refusal.NUMBER -> Refusal.read(in.message());
                case Call.NUMBER -> Call.read(in.message());
                case ReplyMessage.NUMBER -> ReplyMessage.read(in.message());
                case Push.NUMBER -> Push.read(in.message());
                case Beat.NUMBER -> Beat.read(in.message());
                case Bye.NUMBER -> Bye.read(in.message());
                default -> UnknownMessage.read(in);
            };
        }
        return message;
    }

    /** The number of this kind of message in the protocol. */
    default int number() {
        return switch (this) {
            case Hello _ -> Hello.NUMBER;
            case Challenge _ -> Challenge.NUMBER;
            case Proof _ -> Proof.NUMBER;
            case Welcome _ -> Welcome.NUMBER;
            case Refusal _ -> Refusal.NUMBER;
            case Call _ -> Call.NUMBER;
            case ReplyMessage _ -> ReplyMessage.NUMBER;
            case Push _ -> Push.NUMBER;
            case Beat _ -> Beat.NUMBER;
            case Bye _ -> Bye.NUMBER;
            case UnknownMessage _ ->
                throw new IllegalStateException("internal error: an unknown message can't be sent");
        };
    }

    /** Writes the fields, but of a payload only the key and length. */
    void write(FieldWriter out);

    /** The payload, which is sent after the fields; empty if there is none. */
    default byte[] payload() {
        return FieldReader.NOTHING;
    }

    /** Name of the message, for errors about one that is out of place. */
    default String word() {
        return getClass().getSimpleName().toUpperCase(Locale.ROOT);
    }
}
