/**
 * The connections that an application gets inside a transaction: handles on a branch's one connection. They close
 * without ending the branch, refuse to commit or roll back by themselves, and refuse all use once the branch takes no
 * more work.
 *
 * <p>May import: {@code client.branch}, {@code spi}, {@code sql}, {@code text}. Start reading at
 * {@link io.nemcon.xa.handle.WorkGate}.
 */
@NullMarked
package io.nemcon.xa.handle;

import org.jspecify.annotations.NullMarked;
