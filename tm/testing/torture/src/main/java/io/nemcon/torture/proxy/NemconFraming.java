package io.nemcon.torture.proxy;

import io.nemcon.fixtures.proxy.Framing;
import io.nemcon.fixtures.proxy.Pieces;
import io.nemcon.wire.message.Hello;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.NoMessageException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Splits Nemcon's protocol into frames, and identifies a caller by the name in its Hello. */
public final class NemconFraming implements Framing {
    private static final String NODE = "node ";

    @Override
    public Pieces split(InputStream in) {
        return new FramePieces(in);
    }

    /** Returns the name without additions: tm-1 for {@code node tm-1}, and app-1 for its incarnation {@code app-1.3}. */
    @Override
    public String callerOf(byte[] firstFrame) throws IOException {
        int start = FramePieces.PREAMBLE_BYTES + FramePieces.HEADER_BYTES;
        String name = hello(Arrays.copyOfRange(firstFrame, start, firstFrame.length));
        String bare = name.startsWith(NODE) ? name.substring(NODE.length()) : name;
        int incarnation = bare.indexOf('.');
        return incarnation < 0 ? bare : bare.substring(0, incarnation);
    }

    private static String hello(byte[] body) throws IOException {
        try {
            return Message.read(body) instanceof Hello hello ? hello.name() : "";
        } catch (NoMessageException e) {
            throw new IOException("a caller that speaks something else", e);
        }
    }
}
