/** Transactions over several databases in a Spring application. Open, because Spring makes beans of its classes. */
open module io.nemcon.spring {
    requires static org.jspecify;
    requires transitive io.nemcon.xa;
    requires java.management;
    requires org.slf4j;
    requires spring.aop;
    requires spring.beans;
    requires spring.context;
    requires spring.core;
    requires spring.jdbc;
    requires spring.tx;

    // What an application may have, and does not need.
    requires static jakarta.persistence;
    requires static org.eclipse.persistence.core;
    requires static org.hibernate.orm.core;
    requires static org.mybatis;
    requires static org.mybatis.spring;
    requires static spring.orm;

    exports io.nemcon.spring;
    exports io.nemcon.spring.failure to
            io.nemcon.spring.boot;
    exports io.nemcon.spring.joined to
            io.nemcon.spring.boot;
    exports io.nemcon.spring.jpa to
            io.nemcon.spring.boot;
    exports io.nemcon.spring.mybatis to
            io.nemcon.spring.boot;
    exports io.nemcon.spring.routing to
            io.nemcon.spring.boot;
    exports io.nemcon.spring.scope to
            io.nemcon.spring.boot;
    exports io.nemcon.spring.support to
            io.nemcon.spring.boot;
    exports io.nemcon.spring.transaction to
            io.nemcon.spring.boot;
}
