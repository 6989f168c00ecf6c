/** The console: the pages in a browser for whoever is called when something is wrong. They ask {@code /api/v1}. */
// May import: daemon.http.
@NullMarked
package io.nemcon.daemon.console;

import org.jspecify.annotations.NullMarked;
