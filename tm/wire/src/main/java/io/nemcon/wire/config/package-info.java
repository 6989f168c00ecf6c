/** Errors in configuration files. */
// Configuration of all processes of Nemcon: one properties file, with the environment and the command line over it. All
// faults are reported at once.
//
// - Files are in UTF-8, or in UTF-16 with a byte-order mark.
// - Around a number, time, address or path quotes are ignored, as is a "# comment" behind it. In names, users and
// secrets
//   both may be meant, so they count as text, and a warning says so.
// - Of a key that is there twice the last value counts, with a warning. A variable NEMCON_... that sets nothing gives
//   one too.
//
// May import: wire. Start reading at ConfigValues.
@NullMarked
package io.nemcon.wire.config;

import org.jspecify.annotations.NullMarked;
