/**
 * Opens the databases that properties describe, and makes the application's own data sources take part in
 * transactions. Start reading at {@code ConfiguredDatabases} for the former and {@code OwnDataSources} for the latter.
 */
@NullMarked
package io.nemcon.spring.boot.datasource;

import org.jspecify.annotations.NullMarked;
