package io.nemcon.seata.service;

import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A transaction of Nemcon. The starter propagates it to the services that are called. */
@Component
@Profile("nemcon")
class NemconTransaction implements GlobalTransaction {

    @Override
    @Transactional
    public void run(Runnable work) {
        work.run();
    }
}
