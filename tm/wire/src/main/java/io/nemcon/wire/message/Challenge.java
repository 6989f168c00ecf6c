package io.nemcon.wire.message;

/**
 * Second message of the handshake, from server to client. Tells nothing about the server yet.
 *
 * @param version the version that both will speak
 * @param nonce random bytes, never used twice
 * @param secret whether the server has a shared secret, which it will prove
 * @param said the encoded fields, with those that a later release adds. Proofs are made over them
 */
public record Challenge(int version, byte[] nonce, boolean secret, byte[] said) implements Message {

    static final int NUMBER = 2;

    public static Challenge of(int version, byte[] nonce, boolean secret) {
        byte[] said = new FieldWriter()
                .number(1, version)
                .bytes(2, nonce)
                .flag(3, secret)
                .written();
        return new Challenge(version, nonce, secret, said);
    }

    static Challenge read(FieldReader in) throws NoMessageException {
        byte[] said = in.rest();
        int version = 0;
        byte[] nonce = FieldReader.NOTHING;
        boolean secret = false;
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            switch (field) {
                case 1 -> version = (int) in.number();
                case 2 -> nonce = in.bytes();
                case 3 -> secret = in.flag();
                default -> in.skip();
            }
        }
        return new Challenge(version, nonce, secret, said);
    }

    @Override
    public void write(FieldWriter out) {
        out.raw(said);
    }
}
