package io.nemcon.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The section "Without Spring" of README.md as a program in a project, beside the databases that it speaks of. */
final class ReadmePage implements AutoCloseable {

    static final Path CHECKOUT = Path.of("../../../..").toAbsolutePath().normalize();

    private static final String HEADING = "\n## Without Spring\n";

    private final PostgresServer server;

    ReadmePage() throws IOException, SQLException {
        server = PostgresServer.builder()
                .setting("max_prepared_transactions", "20")
                .start();
        execute("postgres", "CREATE ROLE app LOGIN", "CREATE DATABASE orders", "CREATE DATABASE stock");
        execute("orders", "CREATE TABLE item_ordered(item int)", "GRANT ALL ON item_ordered TO app");
        execute("stock", "CREATE TABLE item(id int, pieces int)", "GRANT ALL ON item TO app");
        execute("stock", "INSERT INTO item VALUES (42, 10)");
    }

    /** What that section shows in this language. */
    static String block(String language) throws IOException {
        String readme = Files.readString(CHECKOUT.resolve("README.md"));
        assertThat(readme).contains(HEADING);
        Matcher block = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(readme.substring(readme.indexOf(HEADING)));
        assertThat(block.find()).as(language).isTrue();
        return block.group(1);
    }

    /** The only thing that is changed is the port of the databases. */
    void writeInto(Path project) throws IOException {
        Path sources = Files.createDirectories(project.resolve("src/main/java"));
        String code = block("java");
        assertThat(code).contains("jdbc:postgresql://localhost/");
        Files.writeString(
                sources.resolve("Order.java"), code.replace("//localhost/", "//localhost:" + server.port() + "/"));
    }

    /** Runs it with this class path, and looks whether both databases have what it did. */
    void run(Path project, String classPath) throws Exception {
        int before = number("orders", "SELECT count(*) FROM item_ordered");

        String all = project.resolve("target/classes") + File.pathSeparator + classPath;
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        assertThat(MavenFolder.run(project, List.of(java, "-cp", all, "Order")))
                .as("warnings of the JVM")
                .doesNotContain("WARNING:");

        assertThat(number("orders", "SELECT count(*) FROM item_ordered")).isEqualTo(before + 1);
        assertThat(number("stock", "SELECT pieces FROM item")).isEqualTo(10 - before - 1);
    }

    private void execute(String database, String... all) throws SQLException {
        PlainSql.execute(server.dataSource("postgres", database), all);
    }

    private int number(String database, String sql) throws SQLException {
        return PlainSql.number(server.dataSource("postgres", database), sql);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
