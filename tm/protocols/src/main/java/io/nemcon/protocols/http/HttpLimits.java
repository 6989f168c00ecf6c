package io.nemcon.protocols.http;

import java.time.Duration;

/** The limits of a port for Eureka's or Consul's clients. */
final class HttpLimits {
    /** It is lower if the process may not open four times as many files. */
    static final int CONNECTIONS_MAX = 16_384;

    /** Connections that have sent only a part of a request. */
    static final int INCOMPLETE_REQUESTS_MAX = 1_024;

    static final int REQUEST_LINE_BYTES_MAX = 4 * 1024;
    static final int HEADER_BYTES_MAX = 8 * 1024;
    static final int BODY_BYTES_MAX = 16 * 1024;

    /** Bytes of the large responses that clients have not read yet. */
    static final int UNSENT_BYTES_MAX = 256 * 1024 * 1024;

    static final int WARNINGS_PER_MINUTE_MAX = 60;

    /** Time for a request to arrive, from its first byte or from the start of the connection. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** Time for a client to read a response and to begin its next request. */
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    private HttpLimits() {}
}
