package io.nemcon.simulation.check;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;

/** Knows which results are valid answers to which commands. */
final class ValidAnswers {

    private ValidAnswers() {}

    static boolean fits(Command command, Result result) {
        if (result instanceof Result.Refused) {
            return true;
        } else if (command instanceof Command.OpenSession) {
            return result instanceof Result.SessionOpened;
        } else if (command instanceof Command.FromSession from) {
            return fits(from.body(), result);
        } else if (command instanceof Command.FromOperator operator
                && operator.body() instanceof OperatorCommand.Resolve) {
            return result instanceof Result.Decided;
        }
        return result instanceof Result.Done || result instanceof Result.NotApplicable;
    }

    /** DECIDE is always answered with an outcome, even if its session has ended. */
    private static boolean fits(SessionCommand command, Result result) {
        if (command instanceof SessionCommand.Decide) {
            return result instanceof Result.Decided || result instanceof Result.JoinsDiffer;
        } else if (command instanceof SessionCommand.Finished) {
            return result instanceof Result.Done;
        } else if (command instanceof SessionCommand.UnregisterAgent) {
            return result instanceof Result.Done || result instanceof Result.NotApplicable;
        } else if (result instanceof Result.SessionEnded) {
            return true;
        } else if (command instanceof SessionCommand.Join) {
            return result instanceof Result.Joined || result instanceof Result.Decided;
        } else if (command instanceof SessionCommand.RegisterAgent) {
            return result instanceof Result.AgentRegistered || result instanceof Result.NotApplicable;
        } else if (command instanceof SessionCommand.OpenIncident) {
            return result instanceof Result.IncidentOpened;
        } else if (command instanceof RegistryCommand) {
            return result instanceof Result.Done || result instanceof Result.NotApplicable;
        }
        if (command instanceof DeciderCommand word) {
            return fits(word, result);
        }
        return command instanceof LockCommand lock ? fits(lock, result) : result instanceof Result.Done;
    }

    private static boolean fits(DeciderCommand command, Result result) {
        if (command instanceof DeciderCommand.Settle) {
            return result instanceof Result.Outcomes;
        }
        return result instanceof Result.Done
                || command instanceof DeciderCommand.DecidesIn && result instanceof Result.NotApplicable
                || command instanceof DeciderCommand.DecidesNoMore && result instanceof Result.Duplicate
                || command instanceof DeciderCommand.KeepsLocks && result instanceof Result.NotApplicable
                || command instanceof DeciderCommand.Committed && result instanceof Result.Suspended;
    }

    private static boolean fits(LockCommand command, Result result) {
        if (command instanceof LockCommand.Acquire || command instanceof LockCommand.AcquireJoined) {
            return result instanceof Result.LockGranted
                    || result instanceof Result.LockQueued
                    || result instanceof Result.LockTaken
                    || result instanceof Result.LockDeadlock
                    || result instanceof Result.Decided
                    || result instanceof Result.Duplicate;
        }
        if (command instanceof LockCommand.Announce && result instanceof Result.Decided) {
            return true;
        }
        return result instanceof Result.Done || result instanceof Result.NotApplicable;
    }
}
