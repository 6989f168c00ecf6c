/**
 * The commands that write the <i>setup folder</i>, which has the certificate authority of a group and the files for its
 * nodes and clients: {@code nemcon init}, {@code nemcon certificate} and {@code nemcon credential}. They connect to no
 * node, and print no secret.
 *
 * <p>May import: {@code wire}, {@code cli.context}, {@code cli.task}, picocli. Start reading at {@link
 * io.nemcon.cli.setup.InitCommand}.
 */
@NullMarked
package io.nemcon.cli.setup;

import org.jspecify.annotations.NullMarked;
