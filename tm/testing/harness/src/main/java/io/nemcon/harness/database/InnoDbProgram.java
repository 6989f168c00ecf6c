package io.nemcon.harness.database;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/** What differs between starting MariaDB and starting MySQL. */
interface InnoDbProgram {
    String ADDRESS = "127.0.0.1";
    String DATABASE = "bank";

    /** Returns the program with the options that it always gets. */
    List<String> command();

    /** Returns the options by which it fills an empty data folder, creates the database, and ends. */
    List<String> installOptions(Path data) throws IOException;

    /** Writes what it reads from its standard input meanwhile. */
    default void writeInstallScript(OutputStream in) throws IOException {}

    List<String> serverOptions();

    String url(int port);

    /** Returns the statement whose fourth column names each prepared branch. */
    String listPrepared();
}
