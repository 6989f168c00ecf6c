package io.nemcon.xa.generated;

import io.nemcon.client.DecidedBy;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One way to declare the database under test.
 *
 * @param withUrl whether the builder is given the URL
 * @param withMode whether the builder is given the mode
 * @param autoCommit the setting of the application's pool
 */
record Setup(
        Product product,
        Mode mode,
        Source source,
        Address address,
        DriverOption option,
        boolean withUrl,
        boolean autoCommit,
        boolean withMode,
        boolean onePhaseWitness,
        DecidedBy decidedBy) {
    private static final int DRAWS_MAX = 10_000_000;

    /** Where the connections come from. */
    enum Source {
        URL,
        DATA_SOURCE,
        XA_DATA_SOURCE,
        HIKARI,
        HIKARI_SUBCLASS,
        HIKARI_CLASS_NAME,
        DRUID,
        DBCP2,
        TOMCAT,
        AGROAL;

        boolean isPool() {
            return this != URL && this != DATA_SOURCE && this != XA_DATA_SOURCE;
        }
    }

    /** The form of the URL. */
    enum Address {
        SINGLE,
        LIST,
        WRAPPED
    }

    /** Draws a supported set-up whose name contains a match of the pattern. */
    static Setup draw(long seed, String pattern) {
        Choices choose = new Choices(seed);
        Pattern wanted = Pattern.compile(pattern);
        return Stream.generate(() -> draw(choose))
                .limit(DRAWS_MAX)
                .filter(setup ->
                        setup.isSupported() && wanted.matcher(setup.toString()).find())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no set-up matches " + pattern));
    }

    private static Setup draw(Choices choose) {
        Product product = choose.of(Product.values());
        Mode mode = choose.of(Mode.values());
        Source source = choose.oneIn(8) ? Source.URL : choose.of(Source.values());
        boolean withUrl = source == Source.URL || (source.isPool() && choose.oneIn(2));
        boolean localByDefault = mode == Mode.LOCAL && !withUrl;
        return new Setup(
                product,
                mode,
                source,
                choose.oneIn(4) ? Address.SINGLE : choose.of(Address.values()),
                choose.of(DriverOption.of(product)),
                withUrl,
                !source.isPool() || !choose.oneIn(3),
                !localByDefault || choose.oneIn(2),
                choose.oneIn(4),
                mode == Mode.LOCAL || choose.oneIn(2) ? DecidedBy.AUTO : DecidedBy.GROUP);
    }

    private boolean isSupported() {
        if (address == Address.LIST && !product.isPostgresOrInnoDb()) {
            return false;
        }
        if (source == Source.XA_DATA_SOURCE) {
            return mode == Mode.TWO_PHASE
                    && address == Address.SINGLE
                    && (product == Product.DERBY || product == Product.FIREBIRD);
        }
        if (source == Source.HIKARI_CLASS_NAME && (address == Address.WRAPPED || product.dataSourceClass.isEmpty())) {
            return false;
        }
        if (source == Source.URL) {
            return mode == Mode.LOCAL
                    || product.isPostgresOrInnoDb()
                    || (product == Product.H2 && address == Address.SINGLE);
        }
        boolean hasAllModes = product.isPostgres() || (product.isInnoDb() && address != Address.LIST);
        return hasAllModes || (mode == Mode.LOCAL && !withUrl);
    }

    boolean mayLoseConnections() {
        return product.hasServer() && Limits.survivesLostConnections(this);
    }

    /** Returns the application's URL for the plain URL of its database. */
    String url(String plain) throws IOException {
        String url = (product == Product.UNKNOWN ? UnknownDriver.INSTANCE.url(plain) : plain) + option.text;
        return switch (address) {
            case SINGLE -> url;
            case LIST ->
                url.replaceFirst(
                        "//([^/]+)", (product == Product.MARIADB ? "sequential:" : "") + "//$1," + secondServer());
            case WRAPPED -> WrappingDriver.TRANSPARENT.url(url);
        };
    }

    /** The same server again, or one that is down where Nemcon refuses two writable servers. */
    private String secondServer() throws IOException {
        return product.isInnoDb() && mode != Mode.LOCAL ? "localhost:" + FreePorts.port() : "$1";
    }

    /** Returns its name, which is also a pattern that matches only this set-up. */
    @Override
    public String toString() {
        return String.join(
                        "/",
                        product.name(),
                        mode.name(),
                        source.name(),
                        address.name(),
                        option.name(),
                        withUrl ? "url" : "no-url",
                        autoCommit ? "auto-commit" : "no-auto-commit",
                        withMode ? "mode" : "no-mode",
                        onePhaseWitness ? "witness" : "no-witness",
                        decidedBy.name())
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
    }
}
