/** What Nemcon's integrations with frameworks share. Not for applications. */
@NullMarked
package io.nemcon.client.jta.internal;

import org.jspecify.annotations.NullMarked;
