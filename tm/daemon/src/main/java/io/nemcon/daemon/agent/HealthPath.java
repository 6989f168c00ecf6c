package io.nemcon.daemon.agent;

import io.nemcon.agent.VitalSigns;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.daemon.http.HttpStatus;
import java.util.List;
import java.util.function.Supplier;

/**
 * An agent's health check: {@code GET /health} returns 200 if all is well, else 503, with the reasons as JSON.
 *
 * @param agent name of the agent
 * @param isPublic whether no login is needed
 */
record HealthPath(String agent, Supplier<List<VitalSigns>> vitals, boolean isPublic) implements HttpRoute {

    static final String PATH = "/health";

    @Override
    public HttpAnswer answer(HttpAsk ask) {
        if (!ask.path().equals(PATH)) {
            return HttpAnswer.text(HttpStatus.NOT_FOUND, "not found: the health check is at " + PATH + "\n");
        }
        List<VitalSigns> signs = vitals.get();
        return HttpAnswer.json(
                HealthText.isHealthy(signs) ? HttpStatus.OK : HttpStatus.UNAVAILABLE, HealthText.of(agent, signs));
    }
}
