/** Exceptions of {@code commit()} that carry more detail than those of {@code jakarta.transaction}. */
// The implementation of the interfaces of jakarta.transaction. Their state and protocols are in packages that the
// module
// does not export: client.transaction, client.commit, client.joined and client.xa.
//
// Start reading at NemconTransactionManager.
@NullMarked
package io.nemcon.client.jta;

import org.jspecify.annotations.NullMarked;
