package io.nemcon.spring.boot.observe;

import io.nemcon.client.incident.Incidents.Resolution;
import io.nemcon.client.incident.Incidents.Restored;
import io.nemcon.client.internal.OperatorCalls;

/** Writes an operator's actions as requests to the Actuator endpoint, at its default path. */
final class EndpointCalls implements OperatorCalls {

    static final String CLOSE = "close";
    static final String COMMIT = "commit";
    static final String ROLLBACK = "rollback";
    static final String ONLY_THIS_DATABASE = "restored-only-this-database";
    static final String SEVERAL_DATABASES = "restored-several-databases";
    static final String REMOVE = "remove-resource";
    static final String REMOVE_SETTLED = "remove-settled-resource";

    @Override
    public String close(long incident) {
        return post(CLOSE, String.valueOf(incident));
    }

    @Override
    public String resolve(String tx, Resolution decision) {
        return post(decision == Resolution.COMMIT ? COMMIT : ROLLBACK, tx);
    }

    @Override
    public String declareRestored(long incident, Restored restored) {
        return post(
                restored == Restored.ONLY_THIS_DATABASE ? ONLY_THIS_DATABASE : SEVERAL_DATABASES,
                String.valueOf(incident));
    }

    @Override
    public String removeResource(String resource) {
        return post(REMOVE, resource);
    }

    private static String post(String action, String subject) {
        return "POST /actuator/" + IncidentsEndpoint.ID + "/" + action + "/" + subject
                + " {\"who\": \"...\", \"reason\": \"...\", \"dryRun\": false}";
    }
}
