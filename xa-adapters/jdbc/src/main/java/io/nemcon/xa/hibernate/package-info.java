/** Connects Hibernate ORM 6 and 7 to Nemcon's transactions. The application brings Hibernate itself. */
@NullMarked
package io.nemcon.xa.hibernate;

import org.jspecify.annotations.NullMarked;
