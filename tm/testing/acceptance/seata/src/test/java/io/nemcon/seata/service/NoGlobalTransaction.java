package io.nemcon.seata.service;

import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** The control: each service commits by itself, so a transfer is not atomic. */
@Component
@Profile("local")
class NoGlobalTransaction implements GlobalTransaction {

    @Override
    public void run(Runnable work) {
        work.run();
    }
}
