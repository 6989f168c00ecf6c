package io.nemcon.xa.twophase;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.util.Arrays;

/** Keeps HikariCP from closing a connection, in the middle of its branch, because a call is not supported. */
public final class KeepOnUnsupported implements SQLExceptionOverride {

    /** Whether HikariCP takes such a rule as an object. Its version 5 takes only the name of a class. */
    public static final boolean POOL_TAKES_INSTANCES = Arrays.stream(HikariConfig.class.getMethods())
            .anyMatch(method -> method.getName().equals("setExceptionOverride"));

    /** With HikariCP 5, a rule of the application takes this one's place. */
    public static void applyTo(HikariConfig pool) {
        if (POOL_TAKES_INSTANCES) {
            pool.setExceptionOverride(new KeepOnUnsupported());
        } else if (pool.getExceptionOverrideClassName() == null) {
            pool.setExceptionOverrideClassName(KeepOnUnsupported.class.getName());
        }
    }

    @java.lang.Override
    public SQLExceptionOverride.Override adjudicate(SQLException error) {
        return "0A000".equals(error.getSQLState())
                ? SQLExceptionOverride.Override.DO_NOT_EVICT
                : SQLExceptionOverride.Override.CONTINUE_EVICT;
    }
}
