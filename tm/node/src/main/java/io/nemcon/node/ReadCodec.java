package io.nemcon.node;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Enums;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import org.jspecify.annotations.Nullable;

/**
 * Encoding of {@link LedgerProtocol#READ}. Clock readings of one machine mean nothing on another one, so the answer
 * carries the state's age at the time when the query arrived. The client subtracts it from the time at which it sent
 * the query. So it may take the state for older than it is, never for newer, however long either side stood still
 * meanwhile.
 */
public final class ReadCodec {

    private ReadCodec() {}

    /** Content of a read request. */
    public record Read(Query query, ReadLevel level) {}

    public static byte[] encode(Query query, ReadLevel level) {
        ByteWriter out = new ByteWriter();
        Enums.write(out, level.kind());
        return out.writeVar(level.value()).writeBytes(QueryCodec.encode(query)).toByteArray();
    }

    public static Read decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        ReadLevel.Kind kind = Enums.read(in, ReadLevel.Kind.values());
        long value = in.readVar();
        if (value < 0) {
            throw new MalformedBytesException("a read at level " + kind + " has the negative value " + value);
        }
        Read read = new Read(QueryCodec.decode(in.readBytes()), new ReadLevel(kind, value));
        in.requireEnd("a read");
        return read;
    }

    /** @param receivedNs when the query arrived, by the clock of {@link ReadAnswer#asOfNs} */
    public static byte[] encodeAnswer(ReadAnswer read, long receivedNs) {
        ByteWriter out = new ByteWriter();
        Long asOfNs = read.asOfNs();
        out.writeBoolean(asOfNs != null);
        if (asOfNs != null) {
            out.writeVar(Math.max(0, receivedNs - asOfNs));
        }
        return out.writeVar(read.index())
                .writeBytes(AnswerCodec.encode(read.answer()))
                .toByteArray();
    }

    /** @param askedNs when the query was sent, by this process's clock */
    public static ReadAnswer decodeAnswer(byte[] bytes, long askedNs) {
        ByteReader in = new ByteReader(bytes);
        @Nullable Long asOfNs = in.readBoolean() ? askedNs - in.readVar() : null;
        long index = in.readVar();
        Answer answer = AnswerCodec.decode(in.readBytes());
        in.requireEnd("the answer to a read");
        return new ReadAnswer(answer, index, asOfNs);
    }
}
