package io.nemcon.wire.message;

/** A sign of life. */
public record Beat() implements Message {

    static final int NUMBER = 9;

    static Beat read(FieldReader in) throws NoMessageException {
        while (in.next() != FieldReader.END) {
            in.skip();
        }
        return new Beat();
    }

    @Override
    public void write(FieldWriter out) {
        // no fields
    }
}
