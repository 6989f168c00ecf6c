package io.nemcon.torture.beside;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.torture.point.Parent;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.derby.drda.NetworkServerControl;
import org.apache.derby.jdbc.ClientDataSource;
import org.apache.derby.jdbc.ClientXADataSource;

/** Derby's network server, with one database on disk. It can be killed and started again. */
final class DerbyProcess implements OtherSide {

    private static final String HOST = "127.0.0.1";
    private static final String DATABASE = "stock";
    private static final String USER = "app";

    private final int port;
    private final BesideProcess process;

    private DerbyProcess(int port, BesideProcess process) {
        this.port = port;
        this.process = process;
    }

    /** Starts it without waiting. */
    static DerbyProcess launch(Path folder) throws IOException {
        int port = FreePorts.find(1).get(0);
        return new DerbyProcess(
                port,
                new BesideProcess(incarnation -> ChildProcess.start(
                        "derby",
                        folder,
                        JvmLaunch.SMALL.with(
                                "-Dderby.system.home=" + folder.resolve("derby"), "-Dderby.locks.waitTimeout=10"),
                        DerbyProcess.class,
                        String.valueOf(port))));
    }

    /** @param arguments the port */
    public static void main(String[] arguments) throws Exception {
        NetworkServerControl server =
                new NetworkServerControl(InetAddress.getByName(HOST), Integer.parseInt(arguments[0]));
        server.start(new PrintWriter(System.err, true));
        while (!answers(server)) {
            Thread.sleep(20);
        }
        ParentPipe.listen(line -> {}, () -> Runtime.getRuntime().halt(1));
        ParentPipe.say(Parent.READY);
        Thread.currentThread().join();
    }

    private static boolean answers(NetworkServerControl server) {
        try {
            server.ping();
            return true;
        } catch (Exception notYet) { // the method declares no other
            return false;
        }
    }

    /** Returns the driver's own object for the database. */
    static ClientXADataSource driver(int port) {
        ClientXADataSource driver = new ClientXADataSource();
        driver.setServerName(HOST);
        driver.setPortNumber(port);
        driver.setDatabaseName(DATABASE);
        driver.setUser(USER);
        driver.setPassword(USER);
        return driver;
    }

    /** Creates the database and its tables. */
    void create() throws SQLException {
        Rows.create(plain("create"));
    }

    private DataSource plain(String create) {
        ClientDataSource plain = new ClientDataSource();
        plain.setServerName(HOST);
        plain.setPortNumber(port);
        plain.setDatabaseName(DATABASE);
        plain.setUser(USER);
        plain.setPassword(USER);
        if (!create.isEmpty()) {
            plain.setCreateDatabase(create);
        }
        return plain;
    }

    @Override
    public String address() {
        return String.valueOf(port);
    }

    @Override
    public BesideProcess process() {
        return process;
    }

    @Override
    public int underWay() throws SQLException {
        return PlainSql.number(
                plain(""), "SELECT COUNT(*) FROM syscs_diag.transaction_table WHERE status = 'PREPARED'");
    }

    @Override
    public Map<String, List<Integer>> numbers(BankDatabase first, BankDatabase second) throws SQLException {
        return Map.of("in Derby", Rows.of(plain(""), BesideApp.SHIPPED));
    }

    @Override
    public void close() {
        process.close();
    }
}
