package io.nemcon.spring.boot;

import io.nemcon.spring.boot.transaction.JoiningManagers;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;

/**
 * Warns of transaction managers beside Nemcon's. They commit in one database only, whatever else the method changes.
 */
record OtherTransactionManagers(ListableBeanFactory beans) implements SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(OtherTransactionManagers.class);

    @Override
    public void afterSingletonsInstantiated() {
        List<String> others = List.of(beans.getBeanNamesForType(TransactionManager.class)).stream()
                .filter(name -> beans.getBean(name) instanceof ResourceTransactionManager)
                .filter(name -> !JoiningManagers.hasJoined(beans.getBean(name)))
                .toList();
        if (!others.isEmpty()
                && !beans.getBean(ConfiguredDatabases.class)
                        .isOnlyResource(beans.getBean(ResourceNames.class).database())) {
            LOG.warn(
                    "the application declares transaction managers of its own, {}: @Transactional methods that use"
                            + " them don't commit several databases together. To make JPA and JDBC managers commit atomically,"
                            + " set nemcon.transaction-managers=join",
                    others);
        }
    }
}
