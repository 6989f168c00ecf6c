/**
 * What an outermost {@code @Transactional} method has to itself without Nemcon: its synchronizations and its entity
 * managers. It keeps them even if its transaction began before it, and ends after it.
 *
 * <p>May import: the client, Spring, Jakarta Persistence, Hibernate. Start reading at
 * {@link io.nemcon.spring.scope.Scope}.
 */
@NullMarked
package io.nemcon.spring.scope;

import org.jspecify.annotations.NullMarked;
