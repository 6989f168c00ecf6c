package io.nemcon.spring.boot.failure;

import org.springframework.beans.FatalBeanException;

/** A database does not answer, or can't take part in transactions. */
public class DatabaseRefusedException extends FatalBeanException {

    private static final long serialVersionUID = 1L;

    private final String resource;
    private final String prefix;

    public DatabaseRefusedException(String resource, String prefix, Exception why) {
        super("database '" + resource + "' could not be opened: " + why.getMessage(), why);
        this.resource = resource;
        this.prefix = prefix;
    }

    /** Returns the name of the database in the group. */
    public String resource() {
        return resource;
    }

    /** Returns the prefix of its properties. */
    public String prefix() {
        return prefix;
    }
}
