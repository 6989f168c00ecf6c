package io.nemcon.wire.message;

/**
 * A request, answered by a {@link ReplyMessage}.
 *
 * @param id unique on its connection
 * @param oneWay whether the sender wants no reply. Older nodes reply all the same
 */
public record Call(long id, int service, int method, long deadlineLeftNs, byte[] payload, boolean oneWay)
        implements Message {

    static final int NUMBER = 6;

    /** Creates a request that wants a reply. */
    public Call(long id, int service, int method, long deadlineLeftNs, byte[] payload) {
        this(id, service, method, deadlineLeftNs, payload, false);
    }

    static Call read(FieldReader in) throws NoMessageException {
        long id = 0;
        int service = 0;
        int method = 0;
        long deadlineLeftNs = 0;
        byte[] payload = FieldReader.NOTHING;
        boolean oneWay = false;
        for (int field = in.next(); field != FieldReader.END; field = in.next()) {
            switch (field) {
                case 1 -> id = in.number();
                case 2 -> service = (int) in.number();
                case 3 -> method = (int) in.number();
                case 4 -> deadlineLeftNs = in.number();
                case 5 -> payload = in.bytes();
                case 6 -> oneWay = in.flag();
                default -> in.skip();
            }
        }
        return new Call(id, service, method, deadlineLeftNs, payload, oneWay);
    }

    @Override
    public void write(FieldWriter out) {
        out.number(1, id)
                .number(2, service)
                .number(3, method)
                .number(4, deadlineLeftNs)
                .flag(6, oneWay)
                .before(5, payload);
    }
}
