package io.nemcon.wire.message;

/**
 * First message of the handshake, from client to server.
 *
 * @param versionMin the oldest version that the client speaks
 * @param versionMax the newest version that the client speaks
 * @param group group id in hex; empty if the client does not know it yet
 * @param nonce random bytes, never used twice
 * @param secret whether the client has a shared secret, which it will prove
 * @param said the encoded fields, with those that a later release adds. Proofs are made over them
 */
public record Hello(
        int versionMin, int versionMax, String name, String group, byte[] nonce, boolean secret, byte[] said)
        implements Message {

    static final int NUMBER = 1;

    public static Hello of(int versionMin, int versionMax, String name, String group, byte[] nonce, boolean secret) {
        byte[] said = new FieldWriter()
                .number(1, versionMin)
                .number(2, versionMax)
                .text(3, name)
                .text(4, group)
                .bytes(5, nonce)
                .flag(6, secret)
                .written();
        return new Hello(versionMin, versionMax, name, group, nonce, secret, said);
    }

    static Hello read(FieldReader in) throws NoMessageException {
        byte[] said = in.rest();
        int versionMin = 0;
        int versionMax = 0;
        String name = "";
        String group = "";
        byte[] nonce = FieldReader.NOTHING;
        boolean secret = false;
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            switch (field) {
                case 1 -> versionMin = (int) in.number();
                case 2 -> versionMax = (int) in.number();
                case 3 -> name = in.text();
                case 4 -> group = in.text();
                case 5 -> nonce = in.bytes();
                case 6 -> secret = in.flag();
                default -> in.skip();
            }
        }
        return new Hello(versionMin, versionMax, name, group, nonce, secret, said);
    }

    @Override
    public void write(FieldWriter out) {
        out.raw(said);
    }
}
