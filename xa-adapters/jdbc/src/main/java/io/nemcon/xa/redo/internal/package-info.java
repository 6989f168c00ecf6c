/** What the adapters of all databases know about the capture of changes for a redo log. This package is not API. */
@NullMarked
package io.nemcon.xa.redo.internal;

import org.jspecify.annotations.NullMarked;
