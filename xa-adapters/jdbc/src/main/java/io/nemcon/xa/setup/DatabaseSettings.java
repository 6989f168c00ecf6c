package io.nemcon.xa.setup;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import java.sql.Driver;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.regex.Pattern;

/** Reads the properties of a data source. */
final class DatabaseSettings {

    private static final Pattern DASH_AND_LETTER = Pattern.compile("-(\\w)");

    private DatabaseSettings() {}

    static void read(Section properties, NemconDataSourceBuilder builder) {
        Map<String, String> pool = properties.group("hikari");
        if (!pool.isEmpty()) {
            builder.pool(settings -> apply(pool, settings));
        }
        properties.read("driver-class-name", name -> builder.pool(settings -> settings.setDriverClassName(name)));
        properties.read("url", url -> {
            // Drivers register themselves when they are loaded. DriverManager does not search the libraries of a WAR.
            ServiceLoader.load(Driver.class).forEach(_ -> {});
            builder.url(url.strip());
        });
        properties.read("xa-data-source", builder::xaDataSource);
        properties.read("username", builder::user);
        properties.read("password", builder::password);
        properties.read("mode", text -> builder.mode(Section.choice(Mode.class, text)));
        properties.read("verify-timeout", text -> builder.verifyTimeout(Section.duration(text)));
        properties.read("answer-timeout", text -> builder.answerTimeout(Section.duration(text)));
        properties.read("one-phase-witness", text -> builder.onePhaseWitness(Section.flag(text)));
        properties.read("server-timeouts", text -> builder.serverTimeouts(Section.flag(text)));
        properties.read("witness-schema", builder::witnessSchema);
        properties.read("primary", Section::flag);
        properties.read("enlist", Section::flag);
        properties.group("properties").forEach(builder::property);
        properties.refuseUnknownKeys();
    }

    /** HikariCP refuses a property that it does not have. */
    private static void apply(Map<String, String> wanted, HikariConfig pool) {
        Properties all = new Properties();
        all.setProperty("poolName", pool.getPoolName());
        all.setProperty("maximumPoolSize", String.valueOf(pool.getMaximumPoolSize()));
        wanted.forEach((name, value) -> all.setProperty(
                DASH_AND_LETTER.matcher(name).replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT)), value));
        new HikariConfig(all).copyStateTo(pool);
    }
}
