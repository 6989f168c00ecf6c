package io.nemcon.daemon.agent;

import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.admin.group.JsonText;
import io.nemcon.agent.VitalSigns;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/**
 * The part of the HTTP API that makes sense beside a database: how each of the agent's resources is. {@code
 * openapi.json} beside this class describes it. It never asks the group or a database, so it answers while these don't.
 */
record AgentApi(String agent, Supplier<List<VitalSigns>> vitals) implements HttpRoute {

    static final String PREFIX = "/api/v1";

    private static final String RESOURCES = PREFIX + "/resources";
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int NOT_ALLOWED = 405;

    @Override
    public HttpAnswer answer(HttpAsk ask) throws IOException {
        if (!ask.method().equals("GET")) {
            return error(NOT_ALLOWED, "an agent's API is read-only: send changes to a node of its group");
        } else if (ask.path().equals(PREFIX + "/openapi.json")) {
            return HttpAnswer.json(OK, description());
        } else if (ask.path().equals(RESOURCES)) {
            return HttpAnswer.json(OK, JsonText.of(AgentJson.of(agent, vitals.get())));
        } else if (ask.path().startsWith(RESOURCES + "/")) {
            return one(ask.path().substring(RESOURCES.length() + 1));
        }
        return error(NOT_FOUND, "an agent's API has no path " + ask.path() + ": see " + PREFIX + "/openapi.json");
    }

    private HttpAnswer one(String name) throws IOException {
        for (VitalSigns signs : vitals.get()) {
            if (signs.resource().value().equals(name)) {
                return HttpAnswer.json(OK, JsonText.of(AgentJson.Resource.of(signs)));
            }
        }
        return error(
                NOT_FOUND,
                "agent " + agent + " has no resource " + name + ": " + RESOURCES + " lists its" + " resources");
    }

    private static HttpAnswer error(int status, String why) throws IOException {
        return HttpAnswer.json(status, JsonText.object(json -> json.writeStringField("error", why)));
    }

    static String description() throws IOException {
        try (var file = AgentApi.class.getResourceAsStream("openapi.json")) {
            if (file == null) {
                throw new IOException("openapi.json is missing from the package of " + AgentApi.class.getName());
            }
            return JsonSchemas.fill(new String(file.readAllBytes(), StandardCharsets.UTF_8), List.of(AgentJson.class));
        }
    }
}
