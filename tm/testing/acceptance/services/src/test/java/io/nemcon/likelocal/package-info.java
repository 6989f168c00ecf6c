/**
 * Compares services with the same beans in one process: over each transport, with one and with two instances, and with
 * JPA and MyBatis.
 *
 * <p>Start reading at {@link io.nemcon.likelocal.LikeLocalMethodsIT}.
 */
@NullMarked
package io.nemcon.likelocal;

import org.jspecify.annotations.NullMarked;
