/** What the servlet container finds. Not for applications. */
@NullMarked
package io.nemcon.jndi.internal;

import org.jspecify.annotations.NullMarked;
