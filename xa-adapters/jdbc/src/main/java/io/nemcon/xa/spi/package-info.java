/** The modes in which databases take part in transactions. */
// The interface between Nemcon and the adapters, each for one kind of database and found by java.util.ServiceLoader.
// May import: core, client.branch, agent, xa.undo.install, HikariCP. Start reading at DatabaseAdapter.
@NullMarked
package io.nemcon.xa.spi;

import org.jspecify.annotations.NullMarked;
