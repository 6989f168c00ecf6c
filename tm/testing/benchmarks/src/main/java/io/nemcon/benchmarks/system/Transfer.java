package io.nemcon.benchmarks.system;

import java.util.concurrent.ThreadLocalRandom;

/**
 * A transfer that debits its account before it credits the other one, so that two in opposite directions can deadlock.
 *
 * @param fromFirst whether the debited account is in the first database
 */
public record Transfer(boolean fromFirst, int from, int to, int amount) {

    public static Transfer random(Bank bank) {
        return new Transfer(
                ThreadLocalRandom.current().nextBoolean(),
                AccountWork.randomAccount(bank),
                AccountWork.randomAccount(bank),
                AccountWork.randomAmount());
    }
}
