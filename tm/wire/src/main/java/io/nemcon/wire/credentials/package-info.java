/**
 * Reads the files with secrets that may change while a process runs: a node's {@link
 * io.nemcon.wire.credentials.CredentialsFile} and the file of a single secret.
 */
@NullMarked
package io.nemcon.wire.credentials;

import org.jspecify.annotations.NullMarked;
