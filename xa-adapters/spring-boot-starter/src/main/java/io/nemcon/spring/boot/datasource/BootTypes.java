package io.nemcon.spring.boot.datasource;

/** Types that Spring Boot 3 and 4 keep in different packages, and that are therefore used by their names. */
public final class BootTypes {

    static final String CONNECTION_DETAILS_3 = "org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails";
    static final String CONNECTION_DETAILS_4 = "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails";
    public static final String DATA_SOURCE_3 =
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration";
    public static final String DATA_SOURCE_4 =
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";

    private BootTypes() {}
}
