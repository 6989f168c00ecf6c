package io.nemcon.wire.message;

/** A message of a later release, which this one does not know. */
public record UnknownMessage() implements Message {

    static UnknownMessage read(FieldReader in) throws NoMessageException {
        in.skip();
        return new UnknownMessage();
    }

    @Override
    public void write(FieldWriter out) {
        throw new IllegalStateException("internal error: an unknown message can't be sent");
    }

    @Override
    public String word() {
        return "a message of an unknown type";
    }
}
