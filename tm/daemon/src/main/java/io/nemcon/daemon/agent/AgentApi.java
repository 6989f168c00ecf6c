package io.nemcon.daemon.agent;

import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.admin.group.JsonText;
import io.nemcon.agent.VitalSigns;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.daemon.http.HttpStatus;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * The part of the HTTP API that makes sense beside a database: how each of the agent's resources is. {@code
 * openapi.json} beside this class describes it. It never asks the group or a database, so it answers while these don't.
 */
record AgentApi(String agent, Supplier<List<VitalSigns>> vitals) implements HttpRoute {

    static final String PREFIX = "/api/v1";

    private static final String RESOURCES = PREFIX + "/resources";

    @Override
    public HttpAnswer answer(HttpAsk ask) throws IOException {
        if (!ask.method().equals("GET")) {
            return error(HttpStatus.NOT_ALLOWED, "an agent's API is read-only: send changes to a node of its group");
        } else if (ask.path().equals(PREFIX + "/openapi.json")) {
            return HttpAnswer.json(HttpStatus.OK, description());
        } else if (ask.path().equals(RESOURCES)) {
            return HttpAnswer.json(HttpStatus.OK, JsonText.of(AgentJson.of(agent, vitals.get())));
        } else if (ask.path().startsWith(RESOURCES + "/")) {
            return one(ask.path().substring(RESOURCES.length() + 1));
        }
        return error(
                HttpStatus.NOT_FOUND, "an agent's API has no path " + ask.path() + ": see " + PREFIX + "/openapi.json");
    }

    private HttpAnswer one(String name) throws IOException {
        for (VitalSigns signs : vitals.get()) {
            if (signs.resource().value().equals(name)) {
                return HttpAnswer.json(HttpStatus.OK, JsonText.of(AgentJson.Resource.of(signs)));
            }
        }
        return error(
                HttpStatus.NOT_FOUND,
                "agent " + agent + " has no resource " + name + ": " + RESOURCES + " lists its" + " resources");
    }

    private static HttpAnswer error(int status, String why) throws IOException {
        return HttpAnswer.json(status, JsonText.object(json -> json.writeStringField("error", why)));
    }

    static String description() throws IOException {
        return JsonSchemas.description(AgentApi.class, List.of(AgentJson.class));
    }
}
