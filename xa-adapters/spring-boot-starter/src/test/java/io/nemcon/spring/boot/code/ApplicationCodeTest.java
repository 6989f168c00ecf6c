package io.nemcon.spring.boot.code;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.risk.Risk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.apache.ibatis.builder.xml.XMLMapperBuilder;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSessionFactory;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Which code is searched for risks. Each test compiles an application in the package {@code shop}. */
class ApplicationCodeTest {
    private static final String IMPORTS = """
            import org.springframework.context.annotation.*;
            import org.springframework.stereotype.Component;
            import org.springframework.transaction.annotation.Transactional;
            """;

    private static final String MAIN = "package shop; @Configuration @ComponentScan public class Main {}";
    private static final String CONNECT = "void run() throws Exception { java.sql.DriverManager.getConnection(\"\"); }";
    private static final String POST = "new org.springframework.web.client.RestTemplate().delete(\"\");";
    private static final String USES_JUNIT =
            "package shop; class Checks { void run() { org.junit.jupiter.api.Assertions.fail(); } }";

    @TempDir
    private Path folder;

    private ApplicationContextRunner application = CodeRisksTest.applicationIn("shop");

    /** Returns the keys of the risks of an application with these sources, of which one declares {@code shop.Main}. */
    private List<String> risksOf(String output, String... sources) throws Exception {
        Path classes = compile(output, sources);
        List<String> keys = new ArrayList<>();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            application
                    .withClassLoader(loader)
                    .withUserConfiguration(loader.loadClass("shop.Main"))
                    .run(context -> {
                        assertThat(CodeRisksTest.risks(context)).allMatch(Risk::needsAttention);
                        CodeRisksTest.risks(context).forEach(risk -> keys.add(risk.key()));
                    });
        }
        return keys;
    }

    private Path compile(String output, String... sources) throws IOException {
        Path classes = Files.createDirectories(folder.resolve(output));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
        for (String source : sources) {
            Matcher name = Pattern.compile("(?:class|interface) (\\w+)").matcher(source);
            assertThat(name.find()).isTrue();
            Path file = folder.resolve(name.group(1) + ".java");
            arguments.add(Files.writeString(file, source.replaceFirst(";", ";" + IMPORTS))
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return classes;
    }

    @Test
    void aTestLibraryInTheMainCodeHidesNothing() throws Exception {
        assertThat(risksOf("target/classes", MAIN, USES_JUNIT, "package shop; class Reports {" + CONNECT + "}"))
                .containsExactly("unmanaged-connection:shop.Reports");
    }

    @ParameterizedTest
    @ValueSource(strings = {"target/test-classes", "build/classes/java/integrationTest", "out/test/shop", "bin/test"})
    void ofCompiledTestsOnlyTheApplicationsBeansCount(String output) throws Exception {
        assertThat(risksOf(
                        output,
                        MAIN,
                        USES_JUNIT,
                        "package shop; class Fixture {" + CONNECT + "}",
                        "package shop; @org.springframework.boot.test.context.TestComponent class Rows {" + CONNECT
                                + "}",
                        "package shop; @Component class Reports {" + CONNECT + "}"))
                .containsExactly("unmanaged-connection:shop.Reports");
    }

    @Test
    void callsAreFollowedThroughAnyNumberOfMethods() throws Exception {
        int length = 2000;
        String chain = IntStream.range(0, length)
                .mapToObj(step -> "private void step" + step + "() { step" + (step + 1) + "(); }")
                .collect(Collectors.joining("\n"));

        assertThat(risksOf(
                        "classes",
                        MAIN,
                        "package shop; @Component class Sales { @Transactional public void sell() { step0(); }" + chain
                                + "private void step" + length + "() {" + POST + "}}"))
                .containsExactly("undeclared-service:shop.Sales.sell");
    }

    @Test
    void aClientBehindAnInterfaceIsFound() throws Exception {
        assertThat(
                        risksOf(
                                "classes",
                                MAIN,
                                "package shop; interface Gateway { void charge(); }",
                                "package shop; @Component class Bank implements Gateway { public void charge() {" + POST
                                        + "}}",
                                "package shop; @Component class Sales { @Transactional public void sell(Gateway to) { to.charge(); }}"))
                .containsExactly("undeclared-service:shop.Sales.sell");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${modules}.billing", "modules.*.reports", "modules.**.reports", "modules.scanning"})
    void eachFormOfAComponentScanAddsItsPackages(String scanned) throws Exception {
        application = application.withPropertyValues("modules=modules");

        assertThat(risksOf(
                        "classes",
                        "package shop; @Configuration @ComponentScan(\"" + scanned + "\") public class Main {}",
                        "package modules.scanning; @Configuration @ComponentScan(\"modules.billing\") class More {}",
                        "package modules.billing.reports; @Component class Reports {" + CONNECT + "}"))
                .containsExactly("unmanaged-connection:modules.billing.reports.Reports");
    }

    @ParameterizedTest
    @CsvSource({"book, update, true", "updateCount, select, false"})
    void myBatisTellsWhetherAMappersMethodWrites(String method, String element, boolean writes) throws Exception {
        Configuration mappers = new Configuration();
        String xml = """
                <!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "mybatis-3-mapper.dtd">
                <mapper namespace="shop.StockMapper"><%s id="%s">any</%1$s></mapper>
                """.formatted(element, method);
        new XMLMapperBuilder(
                        new ByteArrayInputStream(xml.getBytes(UTF_8)),
                        mappers,
                        "StockMapper.xml",
                        mappers.getSqlFragments())
                .parse();
        application =
                application.withBean(SqlSessionFactory.class, () -> new SqlSessionFactoryBuilder().build(mappers));

        List<String> risks = risksOf(
                "classes",
                MAIN,
                "package shop; interface StockMapper { int " + method + "(); }",
                "package shop; @Component class Sales { @Transactional public void sell(StockMapper stock) {"
                        + "try { stock." + method + "(); stock." + method + "(); } catch (Exception ignored) {}}}");

        assertThat(risks).isEqualTo(writes ? List.of("swallowed-exception:shop.Sales.sell") : List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client.sql(\"\").update();",
                "named.update(\"\", java.util.Map.of());",
                "entities.persist(this);",
                "session.insert(\"\");"
            })
    void theWritesOfEachLibraryCountInTheTransactionOfAnInterface(String write) throws Exception {
        assertThat(risksOf(
                        "classes",
                        MAIN,
                        "package shop; public interface Selling { @Transactional void sell(); }",
                        "package shop; @Component class Sales implements Selling {"
                                + "org.springframework.jdbc.core.simple.JdbcClient client;"
                                + "org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate named;"
                                + "jakarta.persistence.EntityManager entities;"
                                + "org.apache.ibatis.session.SqlSession session;"
                                + "public void sell() { try {" + write + write + "} catch (Exception ignored) {}}}"))
                .containsExactly("swallowed-exception:shop.Sales.sell");
    }
}
