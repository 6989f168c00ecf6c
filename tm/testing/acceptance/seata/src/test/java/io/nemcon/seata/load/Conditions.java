package io.nemcon.seata.load;

import io.nemcon.seata.systems.ClassPath;
import io.nemcon.seata.systems.Databases;
import io.nemcon.seata.systems.SeataServer;
import io.nemcon.seata.systems.Setup;
import java.io.IOException;
import java.sql.SQLException;

/** Describes the versions and settings of a run, so that a reader of its figures can see what was compared. */
final class Conditions {

    private Conditions() {}

    static String describe(Options options, Databases databases) throws IOException, SQLException {
        ClassPath libraries = ClassPath.ofThisProcess();
        Setup setup = options.setup();
        return String.join(
                System.lineSeparator(),
                "Nemcon " + libraries.versionOf("nemcon-spring-boot-starter") + ", three nodes",
                "Seata client " + libraries.versionOf("seata-all") + ", one Seata server "
                        + ClassPath.ofSeataServer().versionOf("seata-server") + " with " + SeataServer.settings(setup),
                "Spring Boot " + libraries.versionOf("spring-boot") + ", Tomcat "
                        + libraries.versionOf("tomcat-embed-core") + ", Apache HttpClient "
                        + libraries.versionOf("httpclient5") + ", HikariCP " + libraries.versionOf("HikariCP")
                        + ", pools of " + setup.connections(),
                "PostgreSQL " + databases.version() + " with fsync on, driver " + libraries.versionOf("postgresql"),
                "Java " + Runtime.version() + " on " + Runtime.getRuntime().availableProcessors()
                        + " processors; the services and the coordinators run with "
                        + String.join(" ", setup.jvmOptions()),
                "Each system was warmed up until its compilers took at most " + SeataBenchmark.WARM_COMPILER_PERCENT
                        + " % of its JVMs' processor time; turns of "
                        + options.measured().toSeconds() + " s");
    }
}
