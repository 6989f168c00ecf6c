package io.nemcon.likelocal;

import java.util.List;

/**
 * One step of a scenario.
 *
 * @param instances among how many instances of each service the calls are balanced
 * @param path the services that pass the call on, and then the step, as in {@code billing.stock.take}
 */
record Call(Transport transport, int instances, Access access, String path) {

    /** How the steps use the database. */
    enum Access {
        JPA,
        MYBATIS
    }

    static Call parse(String text) {
        List<String> parts = List.of(text.split("-", -1));
        return new Call(
                Transport.valueOf(parts.get(0)),
                Integer.parseInt(parts.get(1)),
                Access.valueOf(parts.get(2)),
                parts.get(3));
    }

    String toText() {
        return transport + "-" + instances + "-" + access + "-" + path;
    }

    Call with(String otherPath) {
        return new Call(transport, instances, access, otherPath);
    }
}
