package io.nemcon.wire.message;

/** A message from server to client that is not an answer. */
public record Push(int service, int method, byte[] payload) implements Message {

    static final int NUMBER = 8;

    static Push read(FieldReader in) throws NoMessageException {
        int service = 0;
        int method = 0;
        byte[] payload = FieldReader.NOTHING;
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            switch (field) {
                case 1 -> service = (int) in.number();
                case 2 -> method = (int) in.number();
                case 3 -> payload = in.bytes();
                default -> in.skip();
            }
        }
        return new Push(service, method, payload);
    }

    @Override
    public void write(FieldWriter out) {
        out.number(1, service).number(2, method).before(3, payload);
    }
}
