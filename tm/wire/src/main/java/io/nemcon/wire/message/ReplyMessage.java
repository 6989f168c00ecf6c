package io.nemcon.wire.message;

/**
 * The answer to the call with this id.
 *
 * @param status a {@code WireStatus.code()}
 */
public record ReplyMessage(long id, int status, String why, String leaderHint, byte[] payload) implements Message {

    static final int NUMBER = 7;

    /** An answer without a payload. */
    public ReplyMessage(long id, int status, String why, String leaderHint) {
        this(id, status, why, leaderHint, FieldReader.NOTHING);
    }

    static ReplyMessage read(FieldReader in) throws NoMessageException {
        long id = 0;
        int status = 0;
        String why = "";
        String leaderHint = "";
        byte[] payload = FieldReader.NOTHING;
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            switch (field) {
                case 1 -> id = in.number();
                case 2 -> status = (int) in.number();
                case 3 -> why = in.text();
                case 4 -> leaderHint = in.text();
                case 5 -> payload = in.bytes();
                default -> in.skip();
            }
        }
        return new ReplyMessage(id, status, why, leaderHint, payload);
    }

    @Override
    public void write(FieldWriter out) {
        out.number(1, id).number(2, status).text(3, why).text(4, leaderHint).before(5, payload);
    }
}
