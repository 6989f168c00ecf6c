package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.Gtrid;
import org.jspecify.annotations.Nullable;

/** Encodes a series of gtrids: each in full, as equal to the one before, or as another sequence of the same session. */
final class GtridSeries {

    private static final int FULL = 0;
    private static final int SAME = 1;
    private static final int NEXT = 2;

    private @Nullable Gtrid before;

    Gtrid read(ByteReader in) {
        Gtrid read = read(in, before);
        before = read;
        return read;
    }

    private static Gtrid read(ByteReader in, @Nullable Gtrid before) {
        int form = in.readByte();
        if (form == FULL) {
            return Gtrid.readFrom(in);
        }
        if (before == null || form > NEXT) {
            throw new MalformedBytesException("a list of transaction ids uses the unknown encoding " + form);
        }
        return form == SAME ? before : new Gtrid(before.group(), before.incarnation(), before.session(), in.readVar());
    }

    void write(ByteWriter out, Gtrid gtrid) {
        Gtrid last = before;
        if (gtrid.equals(last)) {
            out.writeByte(SAME);
        } else if (last != null
                && gtrid.session().equals(last.session())
                && gtrid.incarnation() == last.incarnation()
                && gtrid.group().equals(last.group())) {
            out.writeByte(NEXT).writeVar(gtrid.sequence());
        } else {
            out.writeByte(FULL);
            gtrid.writeTo(out);
        }
        before = gtrid;
    }
}
