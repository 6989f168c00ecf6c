/** Transactions in a CDI container without a transaction manager. Open, because the container injects into its classes. */
open module io.nemcon.cdi {
    requires static org.jspecify;
    requires transitive io.nemcon.xa;
    requires jakarta.annotation;
    requires transitive jakarta.cdi;
    requires org.slf4j;

    exports io.nemcon.cdi;

    provides jakarta.enterprise.inject.spi.Extension with
            io.nemcon.cdi.NemconExtension;
}
