package io.nemcon.wire.message;

/**
 * Refuses a handshake. Its sender closes after it.
 *
 * @param passing whether a limit was reached, so that a later attempt may work
 */
public record Refusal(String why, boolean passing) implements Message {

    static final int NUMBER = 5;

    static Refusal read(FieldReader in) throws NoMessageException {
        String why = "";
        boolean passing = false;
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            switch (field) {
                case 1 -> why = in.text();
                case 2 -> passing = in.flag();
                default -> in.skip();
            }
        }
        return new Refusal(why, passing);
    }

    @Override
    public void write(FieldWriter out) {
        out.text(1, why).flag(2, passing);
    }
}
