/** What each database's package provides for installation scripts. This package is not API. */
@NullMarked
package io.nemcon.xa.undo.install.internal;

import org.jspecify.annotations.NullMarked;
