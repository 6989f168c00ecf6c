package io.nemcon.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.FreePorts;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application that is a Java module. Needs the modules' jars, which {@code mvn verify} has made before. */
class ModulePathIT {

    /** The second one is for jakarta.transaction, whose descriptor asks for it. */
    private static final String DEPENDENCIES = """
            <dependencies>
              <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-xa-adapters</artifactId><version>%s</version></dependency>
              <dependency><groupId>jakarta.enterprise</groupId><artifactId>jakarta.enterprise.cdi-api</artifactId><version>4.0.1</version></dependency>
              <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>%s</version></dependency>
            </dependencies>
            """;

    private static final String MODULE = "module shop { requires io.nemcon.xa; }";

    /** With a protobuf of the application's own. */
    private static final String NODE_DEPENDENCIES = """
            <dependencies>
              <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-server</artifactId><version>%s</version></dependency>
              <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>%s</version></dependency>
            </dependencies>
            """;

    private static final String NODE_MODULE = """
            module host {
                requires io.nemcon.server;
                requires com.google.protobuf;
            }
            """;

    /** Runs a group of one node until that leads and answers. */
    private static final String NODE_PROGRAM = """
            package host;

            import com.google.protobuf.ByteString;
            import io.nemcon.node.log.LogException;
            import io.nemcon.node.log.Role;
            import io.nemcon.server.TmServer;
            import io.nemcon.server.config.NodeConfig;
            import io.nemcon.wire.config.ConfigException;
            import java.util.List;
            import java.util.Map;
            import java.util.concurrent.TimeUnit;

            public class Host {
                public static void main(String[] settings) throws Exception {
                    try (TmServer node = new TmServer(NodeConfig.read(null, Map.of(), List.of(settings)), "host 1.0")) {
                        node.start();
                        while (node.state().role() != Role.LEADER || !hasCaughtUp(node)) {
                            Thread.sleep(10);
                        }
                        System.out.println(ByteString.copyFromUtf8("leads").toStringUtf8());
                    } catch (ConfigException | LogException refused) {
                        System.out.println("refused: " + refused.getMessage());
                    }
                }

                private static boolean hasCaughtUp(TmServer node) throws Exception {
                    return node.caughtUp().handle((done, notYet) -> notYet == null).get(1, TimeUnit.MINUTES);
                }
            }
            """;

    /** The same in each database: one transaction by two-phase commit, and one with an undo log. */
    private static final String PROGRAM = """
            package shop;

            import io.nemcon.client.Nemcon;
            import io.nemcon.client.NemconConfig;
            import io.nemcon.xa.NemconDataSource;
            import io.nemcon.xa.spi.Mode;
            import io.nemcon.xa.undo.Undo;
            import java.nio.file.Path;
            import java.sql.Connection;

            public class Shop {
                public static void main(String[] folder) throws Exception {
                    String orders = "jdbc:h2:" + folder[0] + "/orders";
                    String stock = "jdbc:h2:" + folder[0] + "/stock";
                    try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(Path.of(folder[0], "ledger")))) {
                        try (NemconDataSource one = NemconDataSource.builder(nemcon, "orders").url(orders).build();
                                NemconDataSource other = NemconDataSource.builder(nemcon, "stock").url(stock).build()) {
                            execute(one, "CREATE TABLE sold(id int PRIMARY KEY)");
                            execute(other, "CREATE TABLE sold(id int PRIMARY KEY)");
                            sell(nemcon, one, other, 1);
                        }
                        Undo.in(stock, null, null).install("sold");
                        try (NemconDataSource one = NemconDataSource.builder(nemcon, "orders").url(orders).build();
                                NemconDataSource other = NemconDataSource.builder(nemcon, "stock2").url(stock)
                                        .mode(Mode.UNDO).build()) {
                            sell(nemcon, one, other, 2);
                            System.out.println("sold " + count(one) + " and " + count(other));
                        }
                    }
                }

                private static void sell(Nemcon nemcon, NemconDataSource one, NemconDataSource other, int id)
                        throws Exception {
                    nemcon.userTransaction().begin();
                    execute(one, "INSERT INTO sold VALUES (" + id + ")");
                    execute(other, "INSERT INTO sold VALUES (" + id + ")");
                    nemcon.userTransaction().commit();
                }

                private static void execute(NemconDataSource database, String sql) throws Exception {
                    try (Connection connection = database.getConnection()) {
                        connection.createStatement().execute(sql);
                    }
                }

                private static int count(NemconDataSource database) throws Exception {
                    try (Connection connection = database.getConnection();
                            var rows = connection.createStatement().executeQuery("SELECT count(*) FROM sold")) {
                        rows.next();
                        return rows.getInt(1);
                    }
                }
            }
            """;

    @TempDir
    static Path folder;

    private static MavenFolder machine;

    @BeforeAll
    static void installTheLibraries() throws Exception {
        machine = new MavenFolder(Files.createDirectory(folder.resolve("machine")));
        for (String module : LibrariesIT.MODULES) {
            LibrariesIT.install(ReadmePage.CHECKOUT.resolve(module), machine.repository());
        }
    }

    /** Builds an application with one class. */
    private static Path build(String name, String dependencies, String descriptor, String type, String program)
            throws Exception {
        Path project = Files.createDirectory(folder.resolve(name));
        Path sources = Files.createDirectories(project.resolve("src/main/java").resolve(name));
        Files.writeString(project.resolve("pom.xml"), LibrariesIT.pom(name, dependencies));
        Files.writeString(project.resolve("src/main/java/module-info.java"), descriptor);
        Files.writeString(sources.resolve(type + ".java"), program);
        LibrariesIT.build(machine, project);
        return project;
    }

    /** Runs it as a module; what it prints. */
    private static String run(Path project, String main, String... arguments) throws Exception {
        String modules = project.resolve("target/classes") + File.pathSeparator + LibrariesIT.classPath(project);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-p", modules, "-m", main));
        command.addAll(List.of(arguments));
        return MavenFolder.run(project, command);
    }

    @Test
    void itRunsANodeAndHasAProtobufOfItsOwn() throws Exception {
        String dependencies =
                NODE_DEPENDENCIES.formatted(LibrariesIT.version(), LibrariesIT.versionOfThisBuild("protobuf-java"));

        Path project = build("host", dependencies, NODE_MODULE, "Host", NODE_PROGRAM);

        assertThat(run(
                        project,
                        "host/host.Host",
                        "node.listen=" + FreePorts.address(),
                        "data.folder=" + folder.resolve("node")))
                .contains("leads");
    }

    @Test
    void itSeesTheApiAndNothingElse() throws Exception {
        String dependencies = DEPENDENCIES.formatted(LibrariesIT.version(), LibrariesIT.versionOfThisBuild("h2"));

        Path project = build("shop", dependencies, MODULE, "Shop", PROGRAM);

        assertThat(run(project, "shop/shop.Shop", project.resolve("data").toString()))
                .contains("sold 2 and 2");
        assertThat(compile(project, "io.nemcon.core.id.Gtrid")).isEmpty();
        assertThat(compile(project, "io.nemcon.core.ledger.Ledger"))
                .contains("package io.nemcon.core.ledger is not visible");
    }

    /** What the compiler says against a module that uses this type. */
    private static String compile(Path project, String type) throws Exception {
        Path sources = Files.createDirectories(project.resolve("curious"));
        Path descriptor = sources.resolve("module-info.java");
        Files.writeString(descriptor, "module curious { requires io.nemcon.xa; }");
        Path program = sources.resolve("Curious.java");
        Files.writeString(program, "package curious; class Curious { " + type + " it; }");
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said);
        ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(
                        out,
                        out,
                        "-proc:none",
                        "-p",
                        LibrariesIT.classPath(project),
                        "-d",
                        project.resolve("target/curious").toString(),
                        descriptor.toString(),
                        program.toString());
        return said.toString();
    }
}
