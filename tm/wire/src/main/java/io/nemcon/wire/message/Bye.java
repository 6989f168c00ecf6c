package io.nemcon.wire.message;

/** The last message on a connection: its sender closes after it, and says why. */
public record Bye(String why) implements Message {

    static final int NUMBER = 10;

    static Bye read(FieldReader in) throws NoMessageException {
        String why = "";
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            if (field == 1) {
                why = in.text();
            } else {
                in.skip();
            }
        }
        return new Bye(why);
    }

    @Override
    public void write(FieldWriter out) {
        out.text(1, why);
    }
}
