package io.nemcon.xa.undo.common;

import io.nemcon.xa.testkit.MariaDbCopy;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.undo.Undo;

/** On MariaDB, between databases of one server. */
class MariaDbSetBackIT extends SetBackConformance {

    private static String named(String database) {
        return "set_back_" + database;
    }

    @Override
    String url(String database) {
        return TestMariaDb.url(named(database), TestMariaDb.port());
    }

    @Override
    void create(String database) throws Exception {
        TestMariaDb.create(named(database));
        TestMariaDb.create(named("backup"));
    }

    /** The copy that an application is to use has triggers and procedures too. */
    @Override
    void copy(String from, String to) throws Exception {
        if (to.equals("copied")) {
            TestMariaDb.create(named(to));
            execute(to, "create table account like " + named(from) + ".account", "alter table account drop nemcon_tx");
            Undo.in(url(to), null, null).install("account");
        }
        new MariaDbCopy(TestMariaDb.port()).copy(named(from), named(to));
    }
}
