package io.nemcon.client.transaction;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the names that clients give their calls: {@code POST http://stock/take} or {@code POST stock:8080/take} for
 * HTTP, {@code shop.Stock/Take} for gRPC, and {@code shop.StockService.take} for Dubbo.
 */
public final class CallNames {

    private static final Pattern HTTP = Pattern.compile("[A-Z]+ (?:\\w+://)?([^/\\s]+).*");
    private static final Pattern READ = Pattern.compile("(GET|HEAD|OPTIONS) .*");
    private static final Pattern SEPARATORS = Pattern.compile("[,\\s]+");

    private CallNames() {}

    /** Whether the call is an HTTP request that changes nothing. */
    static boolean isRead(String call) {
        return READ.matcher(call).matches();
    }

    /** Returns the called service, as the subject of a risk. */
    public static String serviceOf(String call) {
        Matcher http = HTTP.matcher(call);
        if (http.matches()) {
            return asSubject(http.group(1));
        }
        int method = call.contains("/") ? call.indexOf('/') : call.lastIndexOf('.');
        return asSubject(method > 0 ? call.substring(0, method) : call);
    }

    /** Applications may name a service in any way, but have to be able to list a subject in their configuration. */
    static String asSubject(String service) {
        return SEPARATORS.matcher(service).replaceAll("-");
    }
}
