/** The libraries as another project gets them. Start reading at {@link io.nemcon.libraries.LibrariesIT}. */
@NullMarked
package io.nemcon.libraries;

import org.jspecify.annotations.NullMarked;
