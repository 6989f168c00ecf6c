package io.nemcon.spring.boot.observe;

import io.nemcon.client.Nemcon;
import io.nemcon.client.incident.ChangeRefusedException;
import io.nemcon.client.incident.Incidents;
import io.nemcon.client.incident.Incidents.Resolution;
import io.nemcon.client.incident.Incidents.Restored;
import io.nemcon.client.incident.OperatorRequest;
import io.nemcon.core.id.ForeignText;
import io.nemcon.node.GroupException;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * The endpoint with its write operation. It is a class of its own, so that an application that exposes all endpoints
 * does not get that operation without asking for it: Spring Boot has a default access for an endpoint only since 3.4.
 * Spring Boot needs the names of the operation's parameters, so this is compiled with {@code -parameters}. Thread-safe.
 */
@Endpoint(id = IncidentsEndpoint.ID)
final class WritableIncidentsEndpoint extends IncidentsEndpoint {

    private static final int STATUS_CONFLICT = 409;

    WritableIncidentsEndpoint(Supplier<Nemcon> nemcon) {
        super(nemcon);
    }

    @Override
    boolean isWritable() {
        return true;
    }

    /** @param dryRun required, because Spring Boot ignores a misspelled field, which would make a dry run a real one */
    @WriteOperation
    public WebEndpointResponse<Map<String, String>> change(
            @Selector String action, @Selector String subject, String who, String reason, boolean dryRun) {
        try {
            run(action, subject, new OperatorRequest(who, reason, dryRun));
            return answer(WebEndpointResponse.STATUS_OK, "result", dryRun ? "would be done" : "done");
        } catch (ChangeRefusedException refused) {
            return answer(
                    STATUS_CONFLICT, "error", (dryRun ? "would be refused: " : "refused: ") + refused.getMessage());
        } catch (IllegalArgumentException invalid) {
            return answer(WebEndpointResponse.STATUS_BAD_REQUEST, "error", String.valueOf(invalid.getMessage()));
        } catch (GroupException unanswered) {
            return answer(
                    WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
                    "error",
                    unanswered.getMessage()
                            + "; the change may have been made, and the request can safely be repeated");
        }
    }

    private void run(String action, String subject, OperatorRequest request) {
        Incidents incidents = incidents();
        switch (action) {
            case EndpointCalls.CLOSE -> incidents.close(number(subject), request);
            case EndpointCalls.COMMIT -> incidents.resolve(subject, Resolution.COMMIT, request);
            case EndpointCalls.ROLLBACK -> incidents.resolve(subject, Resolution.ROLLBACK, request);
            case EndpointCalls.ONLY_THIS_DATABASE ->
                incidents.declareRestored(number(subject), Restored.ONLY_THIS_DATABASE, request);
            case EndpointCalls.SEVERAL_DATABASES ->
                incidents.declareRestored(number(subject), Restored.SEVERAL_DATABASES, request);
            case EndpointCalls.REMOVE -> incidents.removeResource(subject, false, request);
            case EndpointCalls.REMOVE_SETTLED -> incidents.removeResource(subject, true, request);
            default ->
                throw new IllegalArgumentException("there is no action '" + ForeignText.shown(action)
                        + "': the advice of each incident shows the requests that resolve it");
        }
    }

    private static long number(String incident) {
        try {
            return Long.parseLong(incident);
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException(
                    "'" + ForeignText.shown(incident) + "' is not the number of an incident", malformed);
        }
    }

    private static WebEndpointResponse<Map<String, String>> answer(int status, String field, String text) {
        return new WebEndpointResponse<>(Map.of(field, text), status);
    }
}
