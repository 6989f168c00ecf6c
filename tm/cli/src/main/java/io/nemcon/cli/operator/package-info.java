/**
 * Commands for operators. They show a group's transactions, incidents, resources, members, locks and services, and
 * settle what agents can't decide.
 *
 * <p>May import: {@code core}, {@code node}, {@code wire}, {@code client.group}, {@code client.watch}, {@code server},
 * {@code cli.task}, {@code cli.node}, {@code admin.group}, {@code cli.context}. Start reading at {@link
 * io.nemcon.cli.operator.TxCommand}. What the commands ask and write is in {@code admin.group}.
 */
@NullMarked
package io.nemcon.cli.operator;

import org.jspecify.annotations.NullMarked;
