/** What Hibernate's service loader finds. Not for applications. */
@NullMarked
package io.nemcon.xa.hibernate.internal;

import org.jspecify.annotations.NullMarked;
