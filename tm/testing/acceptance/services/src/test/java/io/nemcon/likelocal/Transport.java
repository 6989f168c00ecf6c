package io.nemcon.likelocal;

import org.springframework.core.SpringVersion;

/** The ways in which services call each other. */
enum Transport {
    /** All beans are in one process. */
    LOCAL,
    FEIGN,
    REST_TEMPLATE,
    REST_CLIENT,
    WEB_CLIENT,
    NGINX,
    GRPC,
    DUBBO,
    TRIPLE;

    /** Dubbo's server for Triple does not start beside Spring 7. */
    boolean existsWithThisSpring() {
        return this != TRIPLE || SpringVersion.getVersion().startsWith("6.");
    }
}
