/**
 * {@code nemcon doctor}: examines one database or message broker from the command line.
 *
 * <p>May import: {@code cli.task}, {@code admin.group}, {@code cli.login}, {@code cli.context}, {@code xa}, {@code
 * agent}, {@code jms.internal}, {@code core}, JMS, picocli. Start reading at {@link
 * io.nemcon.cli.doctor.DoctorCommand}.
 */
@NullMarked
package io.nemcon.cli.doctor;

import org.jspecify.annotations.NullMarked;
