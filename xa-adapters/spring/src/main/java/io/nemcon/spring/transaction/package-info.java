/**
 * The transaction manager behind {@code @Transactional}, which adds to Spring's JTA support what its local transaction
 * managers can do. Start reading at {@link io.nemcon.spring.transaction.SpringTransactionManager}.
 */
@NullMarked
package io.nemcon.spring.transaction;

import org.jspecify.annotations.NullMarked;
