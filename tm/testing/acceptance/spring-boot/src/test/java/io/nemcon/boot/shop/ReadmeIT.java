package io.nemcon.boot.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.database.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The properties on the first screen of README.md, beside the databases that they speak of. */
class ReadmeIT {

    @Test
    void itsPropertiesAreAllThatTwoDatabasesNeed() throws Exception {
        try (PostgresServer server = PostgresServer.builder()
                .setting("max_prepared_transactions", "20")
                .start()) {
            JdbcTemplate admin = new JdbcTemplate(server.admin());
            admin.execute("CREATE ROLE app LOGIN");
            admin.execute("CREATE DATABASE orders OWNER app");
            admin.execute("CREATE DATABASE stock OWNER app");

            try (ConfigurableApplicationContext application =
                    SpringApplication.run(ShopApplication.class, arguments(server.port()))) {
                JdbcTemplate stock = new JdbcTemplate(application.getBean("stock", DataSource.class));
                stock.update("INSERT INTO item VALUES (42, 1)");

                application.getBean(Shop.class).order(42);

                assertThat(stock.queryForObject("SELECT pieces FROM item", Integer.class))
                        .isZero();
                assertThat(application.getBean(OrderedItems.class).count()).isEqualTo(1);
            }
        }
    }

    /** README's properties with the port of this server. The profile has the migrations, which make the tables. */
    private static String[] arguments(int port) throws Exception {
        Matcher block = Pattern.compile("```properties\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../../../../README.md")));
        assertThat(block.find()).isTrue();
        Stream<String> shown =
                block.group(1).lines().map(line -> "--" + line.replace("//localhost/", "//localhost:" + port + "/"));
        return Stream.concat(shown, Stream.of("--spring.profiles.active=shop", "--nemcon.in-memory=true"))
                .toArray(String[]::new);
    }
}
