/**
 * Tells the application's own classes from those of libraries, and finds the risks that their class files and fields
 * show at start-up. It imports no other package of the starter. Start with {@link io.nemcon.spring.boot.code.CodeRisks}.
 */
@NullMarked
package io.nemcon.spring.boot.code;

import org.jspecify.annotations.NullMarked;
