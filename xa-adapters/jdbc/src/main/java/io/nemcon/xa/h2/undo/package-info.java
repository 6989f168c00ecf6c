/**
 * The part of undo mode that runs inside H2: a trigger and functions, in the process that has the database open. An H2
 * server needs them on its class path.
 *
 * <p>May import: the JDK and H2, nothing else. It works on the engine's tables, and not by SQL: so the application's
 * user needs no rights on them, an undo fires no trigger of the application, and capture costs little. Start reading at
 * {@link io.nemcon.xa.h2.undo.GuardTrigger}.
 */
@NullMarked
package io.nemcon.xa.h2.undo;

import org.jspecify.annotations.NullMarked;
