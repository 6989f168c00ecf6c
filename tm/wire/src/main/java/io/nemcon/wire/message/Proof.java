package io.nemcon.wire.message;

/**
 * Third message of the handshake, from client to server.
 *
 * @param proof empty without a secret
 */
public record Proof(byte[] proof) implements Message {

    static final int NUMBER = 3;

    static Proof read(FieldReader in) throws NoMessageException {
        byte[] proof = FieldReader.NOTHING;
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            if (field == 1) {
                proof = in.bytes();
            } else {
                in.skip();
            }
        }
        return new Proof(proof);
    }

    @Override
    public void write(FieldWriter out) {
        out.bytes(1, proof);
    }
}
