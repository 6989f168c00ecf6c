package io.nemcon.spring.boot.ledger;

import io.nemcon.client.Nemcon;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;

/**
 * Has the default ledger folder deleted at shutdown if all resources that it has ever known were databases in memory,
 * so that nothing can be left to recover. Spring destroys this bean before the client.
 */
public record NeedlessLedger(Nemcon nemcon, Predicate<ResourceName> isInMemory, LedgerFolders folders)
        implements DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(NeedlessLedger.class);

    private static final int RESOURCES_MAX = 100;
    private static final long ANSWER_SECONDS = 5;

    @Override
    public void destroy() throws InterruptedException {
        if (!folders.isTaken()) {
            return;
        }
        try {
            Answer.Resources known = (Answer.Resources) nemcon.agentPort()
                    .query(new Query.Resources(null, RESOURCES_MAX))
                    .get(ANSWER_SECONDS, TimeUnit.SECONDS);
            if (!known.more()
                    && !known.resources().isEmpty()
                    && known.resources().stream().allMatch(row -> isInMemory.test(row.resource()))) {
                folders.deleteAtShutdown();
            }
        } catch (ExecutionException | TimeoutException unanswered) {
            LOG.debug("the ledger's folder is not deleted, because its resources could not be listed", unanswered);
        }
    }
}
