/** Data sources and transactions as JNDI resources of a web application. */
module io.nemcon.jndi {
    requires static org.jspecify;
    requires transitive io.nemcon.xa;
    requires transitive jakarta.servlet;
    requires transitive java.naming;

    exports io.nemcon.jndi;

    provides jakarta.servlet.ServletContainerInitializer with
            io.nemcon.jndi.internal.NemconInitializer;
}
