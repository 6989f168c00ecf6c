/** Nemcon in Quarkus, which finds these classes on its class path. */
module io.nemcon.quarkus {
    requires static org.jspecify;
    requires transitive io.nemcon.xa;

    exports io.nemcon.quarkus;
}
