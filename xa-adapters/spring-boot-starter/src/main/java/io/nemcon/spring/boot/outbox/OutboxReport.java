package io.nemcon.spring.boot.outbox;

import io.nemcon.agent.outbox.OutboxHealth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the health indicator says about the outboxes. A fault gives a status of its own, which Spring Boot leaves out of
 * the application's status by default: a receiver that is away is no reason to restart the application.
 *
 * @param details the state of each database's outbox
 */
record OutboxReport(String status, Map<String, String> details) {

    static OutboxReport of(List<OutboxHealth> outboxes) {
        Map<String, String> details = new LinkedHashMap<>();
        for (OutboxHealth outbox : outboxes) {
            String well = outbox.active() ? "ok" : "standing by";
            details.put(outbox.resource(), outbox.isHealthy() ? well : outbox.fault());
        }
        return new OutboxReport(outboxes.stream().allMatch(OutboxHealth::isHealthy) ? "UP" : "DEGRADED", details);
    }
}
