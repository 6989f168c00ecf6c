package io.nemcon.wire.message;

/**
 * Fourth and last message of the handshake, from server to client.
 *
 * @param group group id in hex; empty if the server has none yet
 * @param proof empty without a secret
 * @param said the encoded fields except the proof, with those that a later release adds. The proof is made over them
 */
public record Welcome(String name, String group, byte[] proof, byte[] said) implements Message {

    static final int NUMBER = 4;

    private static final int PROOF = 3;

    /** Creates a welcome without its proof. */
    public static Welcome of(String name, String group) {
        byte[] said = new FieldWriter().text(1, name).text(2, group).written();
        return new Welcome(name, group, FieldReader.NOTHING, said);
    }

    public Welcome withProof(byte[] made) {
        return new Welcome(name, group, made, said);
    }

    static Welcome read(FieldReader in) throws NoMessageException {
        FieldWriter said = new FieldWriter();
        String name = "";
        String group = "";
        byte[] proof = FieldReader.NOTHING;
        for (int start = in.position(), field = in.next();
                field != FieldReader.END;
                start = in.position(), field = in.next()) {
            switch (field) {
                case 1 -> name = in.text();
                case 2 -> group = in.text();
                case PROOF -> proof = in.bytes();
                default -> in.skip();
            }
            if (field != PROOF) {
                said.raw(in.since(start));
            }
        }
        return new Welcome(name, group, proof, said.written());
    }

    @Override
    public void write(FieldWriter out) {
        out.raw(said).bytes(PROOF, proof);
    }
}
