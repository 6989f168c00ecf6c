package io.nemcon.spring.jpa;

import javax.sql.DataSource;

/** Makes data sources take part in transactions, also those that are no beans. Thread-safe. */
public interface Enlistments {

    /**
     * Returns the data source to use in place of this one, which may be the same.
     *
     * @param name stands for the name of its bean, if it is none
     * @throws UnsafeBeanException if it cannot take part
     */
    DataSource enlist(DataSource source, String name);

    /** Closes the database of a data source that the application no longer uses. */
    void release(DataSource source);

    /** Whether the application keeps this data source outside of transactions. */
    boolean isExcluded(DataSource source);

    /** Whether the application has set {@code enlist=false} for this name. */
    boolean isExcluded(String name);

    /** Returns the prefix of the properties for this name. */
    String prefixOf(String name);
}
