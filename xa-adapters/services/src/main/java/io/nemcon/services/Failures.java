package io.nemcon.services;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Classifies the failures of calls. */
final class Failures {

    private static final int CAUSES_MAX = 20;

    private Failures() {}

    /** Whether the attempt that failed has not reached the service. */
    static boolean isFailureToConnect(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(cause -> cause instanceof ConnectException
                        || cause instanceof UnknownHostException
                        || cause instanceof UnresolvedAddressException);
    }
}
