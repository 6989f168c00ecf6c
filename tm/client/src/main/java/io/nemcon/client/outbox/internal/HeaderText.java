package io.nemcon.client.outbox.internal;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Encodes a message's headers as the text that is in its row: {@code name=value&name=value}, as in a URL. */
public final class HeaderText {

    private HeaderText() {}

    static String of(Map<String, String> headers) {
        return headers.entrySet().stream()
                .map(header -> encoded(header.getKey()) + "=" + encoded(header.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Returns the headers in their order. Skips the {@link OwnerTag}. */
    public static Map<String, String> parse(String text) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String header : text.split("&")) {
            int end = header.indexOf('=');
            if (end > 0) {
                headers.put(decoded(header.substring(0, end)), decoded(header.substring(end + 1)));
            }
        }
        return headers;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
