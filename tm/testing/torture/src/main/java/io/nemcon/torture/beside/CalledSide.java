package io.nemcon.torture.beside;

import io.nemcon.harness.database.BankDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** What called services write: a row in the second database, and when they call back one in the first. */
final class CalledSide implements OtherSide {

    /** They call each other: each has an address of its own. */
    @Override
    public String address() {
        throw noProcess();
    }

    @Override
    public BesideProcess process() {
        throw noProcess();
    }

    private static UnsupportedOperationException noProcess() {
        return new UnsupportedOperationException("nothing is there but the two applications");
    }

    @Override
    public int underWay() {
        return 0;
    }

    @Override
    public Map<String, List<Integer>> numbers(BankDatabase first, BankDatabase second) throws SQLException {
        return Map.of(
                "written by the called service", Rows.of(second.plain(), BesideApp.SHIPPED),
                "written by the caller when it was called back", Rows.of(first.plain(), BesideApp.SHIPPED));
    }

    @Override
    public void close() {
        // the applications are the world's
    }
}
