package io.nemcon.daemon.http;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Says whether all is well: status 200, or 503 with what is not. Asked by machines, which don't log in. With {@code
 * ?verbose} it tells each check.
 */
public final class HealthRoute implements HttpRoute {

    private final Map<String, Check> checks;

    /** One thing that has to be well. */
    @FunctionalInterface
    public interface Check {

        /** Returns what is wrong; empty if nothing is. */
        String fault() throws InterruptedException;
    }

    /** @param checks by their names, in the order in which they are told */
    public HealthRoute(Map<String, Check> checks) {
        this.checks = new LinkedHashMap<>(checks);
    }

    @Override
    public boolean isPublic() {
        return true;
    }

    @Override
    public HttpAnswer answer(HttpAsk ask) throws InterruptedException {
        StringBuilder told = new StringBuilder();
        boolean well = true;
        for (Map.Entry<String, Check> check : checks.entrySet()) {
            String fault = check.getValue().fault();
            well &= fault.isEmpty();
            told.append(fault.isEmpty() ? "[+] " : "[-] ").append(check.getKey());
            told.append(fault.isEmpty() ? "" : ": " + fault).append('\n');
        }
        String sum = well ? "ok\n" : "failed\n";
        return HttpAnswer.text(
                well ? HttpStatus.OK : HttpStatus.UNAVAILABLE,
                well && !ask.query().containsKey("verbose") ? sum : told + sum);
    }
}
