package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.NemconConfig;
import io.nemcon.spring.boot.UnknownProperties.Unknown;
import io.nemcon.spring.boot.datasource.DatabaseProperties;
import io.nemcon.xa.spi.AdapterSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class UnknownPropertiesTest {

    private static List<Unknown> ofFile(String... names) {
        StandardEnvironment environment = new StandardEnvironment();
        for (String name : names) {
            environment.getPropertySources().addFirst(new MapPropertySource(name, Map.of(name, "1")));
        }
        ConfigurationPropertySources.attach(environment);
        return UnknownProperties.find(environment);
    }

    private static List<Unknown> ofVariable(String name) {
        StandardEnvironment environment = new StandardEnvironment();
        String source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment
                .getPropertySources()
                .replace(source, new SystemEnvironmentPropertySource(source, Map.of(name, "1")));
        ConfigurationPropertySources.attach(environment);
        return UnknownProperties.find(environment);
    }

    @ParameterizedTest
    @CsvSource({
        "nemcon.group.nodes, nemcon.group",
        "nemcon.service.called, nemcon.services.called",
        "nemcon.session-tll, nemcon.session-ttl",
        "nemcon.jms.max-conections, nemcon.jms.max-connections",
        "nemcon.datasource.orders.user-nme, nemcon.datasource.orders.username",
        "nemcon.datasource.orders.hikari.max-pool-size, nemcon.datasource.orders.hikari.maximum-pool-size"
    })
    void anUnknownPropertyIsReportedWithTheNearestOne(String given, String nearest) {
        assertThat(ofFile(given))
                .singleElement()
                .extracting(Unknown::message)
                .asString()
                .contains(given)
                .endsWith(nearest);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nemcon.sessionTtl",
                "nemcon.services.called[0]",
                "nemcon.outbox.settings.bootstrap.servers",
                "nemcon.datasource.Orders.hikari.data-source-properties.ssl",
                "nemcon.datasource.orders.liquibase.change-log",
                "nemcon.datasource.orders.flyway.locations",
                "nemcon.locks.require-group",
                "nemcon.discovery.metadata.zone"
            })
    void aKnownPropertyIsNotReported(String given) {
        assertThat(ofFile(given)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "NEMCON_GROUP_NODES, 1",
        "NEMCON_PORT, 0",
        "NEMCON_HOME, 0",
        "NEMCON_GROUP_PORT, 0",
        "NEMCON_GROUP_PORT_7650_TCP_ADDR, 0",
        "NEMCON_GROUP_SERVICE_HOST, 0",
        "NEMCON_GROPU, 1",
        "NEMCON_SECRET_FILE, 0",
        "NEMCON_DATASOURCE_ORDERS_URL, 0",
        "NEMCON_JAVA_OPTS, 0",
        "NEMCON_SERVICE_HOST, 0"
    })
    void aVariableIsReportedOnlyIfItWasMeantAsAProperty(String name, int reports) {
        assertThat(ofVariable(name)).hasSize(reports);
    }

    @ParameterizedTest
    @CsvSource({
        "nemcon.gruop, true",
        "nemcon.group.nodes, true",
        "nemcon.transacton-timout, true",
        "nemcon.datasource.orders.schema, true",
        "nemcon.datasource.orders.tomcat.init-s-q-l, true",
        "nemcon.datasource.orders.hikari.ssl-mode, true",
        "nemcon.datasource.schemas.pool-size, false",
        "nemcon.home, false",
        "nemcon.version, false"
    })
    void onlyANearMissOrAVitalSettingOfAPoolIsAMistake(String given, boolean isMistake) {
        assertThat(ofFile(given)).extracting(Unknown::isMistake).containsExactly(isMistake);
    }

    @Test
    void aSimilarNameIsNoMistakeIfThePropertyItselfIsSetOrANodeHasThatVariable() {
        assertThat(ofFile("nemcon.groups", "nemcon.group"))
                .extracting(Unknown::isMistake)
                .containsExactly(false);
        assertThat(ofVariable("NEMCON_GROUP_NODES"))
                .extracting(Unknown::isMistake)
                .containsExactly(false);
        assertThat(ofVariable("NEMCON_GROPU")).extracting(Unknown::isMistake).containsExactly(true);
    }

    @Test
    void everySettingOfTheClientHasAProperty() {
        Set<String> notForApplications = Set.of("kind", "metrics");

        assertThat(List.of(NemconConfig.class.getRecordComponents()))
                .map(setting -> setting.getName().equals("endpoints") ? "group" : setting.getName())
                .filteredOn(name -> !notForApplications.contains(name))
                .allSatisfy(name -> assertThat(ofFile("nemcon." + name)).isEmpty());
    }

    @Test
    void aValueThatIsOutOfRangeIsReportedWithItsProperty() {
        assertThat(config(Map.of("in-memory", "true", "session-ttl", "3s")).sessionTtl())
                .hasSeconds(3);
        assertThatThrownBy(() -> config(Map.of("in-memory", "true", "branches-max", "0")))
                .hasMessageStartingWith("nemcon.branches-max: ");
    }

    /** An annotation can't refer to a constant of type Duration, so the records repeat these values. */
    @Test
    void theDefaultsAreThoseOfTheClientAndOfTheDataSource() {
        NemconProperties client = bind(Map.of());
        DatabaseProperties database = DatabaseProperties.of(new StandardEnvironment(), "nemcon.datasource.orders");

        assertThat(client.transactionTimeout()).isEqualTo(NemconConfig.TRANSACTION_TIMEOUT);
        assertThat(client.closeTimeout()).isEqualTo(NemconConfig.CLOSE_TIMEOUT);
        assertThat(client.requestTimeout()).isEqualTo(NemconConfig.REQUEST_TIMEOUT);
        assertThat(client.sessionTtl()).isEqualTo(NemconConfig.SESSION_TTL);
        assertThat(client.transactionsMax()).isEqualTo(NemconConfig.TRANSACTIONS_MAX);
        assertThat(client.branchesMax()).isEqualTo(NemconConfig.BRANCHES_MAX);
        assertThat(client.threadsMax()).isEqualTo(NemconConfig.THREADS_MAX);
        assertThat(database.verifyTimeout()).isEqualTo(AdapterSettings.VERIFY_TIMEOUT);
        assertThat(database.answerTimeout()).isEqualTo(AdapterSettings.ANSWER_TIMEOUT);
    }

    private static NemconConfig config(Map<String, String> properties) {
        return bind(properties).config("shop", () -> Path.of("unused"));
    }

    private static NemconProperties bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties)).bindOrCreate("", NemconProperties.class);
    }
}
