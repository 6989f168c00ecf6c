package io.nemcon.torture.matrix;

import io.nemcon.torture.point.PointApp;
import io.nemcon.torture.point.WorkKind;

/** Orders transactions from apps, and numbers them. Used by one thread. */
final class Orderer {

    private int last;

    /** Orders a transaction, and returns the order's id. */
    String order(MatrixProcess app, WorkKind kind) {
        last++;
        String id = "order-" + last;
        app.child().tell(PointApp.DO + " " + id + " " + kind);
        return id;
    }
}
