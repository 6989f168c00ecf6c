/** A Curator lock that guards the commit of a transaction. */
module io.nemcon.curator {
    requires static org.jspecify;
    requires transitive io.nemcon.client;
    requires curator.client;
    requires curator.framework;
    requires curator.recipes;
    requires org.slf4j;
    requires zookeeper;
    requires zookeeper.jute;

    exports io.nemcon.curator;
}
