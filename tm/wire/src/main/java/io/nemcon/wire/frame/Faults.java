package io.nemcon.wire.frame;

import io.nemcon.wire.WireException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;

/** Describes the errors of a channel. */
public final class Faults {

    static final String TLS_ON_ONE_SIDE =
            "one side speaks TLS and the other plain text: configure certificates on both, or on neither";

    private Faults() {}

    /** Describes an error in one clause, without the peer's name. */
    public static String describe(Throwable cause) {
        if (cause instanceof LinkFault fault) {
            return String.valueOf(fault.getMessage());
        }
        if (cause instanceof DecoderException && cause.getCause() != null) {
            return describe(cause.getCause());
        }
        if (cause instanceof NotSslRecordException) {
            return TLS_ON_ONE_SIDE;
        }
        if (cause instanceof SSLException) {
            Throwable inner = innermost(cause);
            boolean outOfDate =
                    inner instanceof CertificateExpiredException || inner instanceof CertificateNotYetValidException;
            return "TLS failed: "
                    + (outOfDate
                            ? WireException.CERTIFICATE_NOT_VALID + " (" + inner.getMessage() + ")"
                            : inner.getMessage());
        }
        if (cause instanceof IOException) {
            return "connection lost: " + cause.getMessage();
        }
        return cause.toString();
    }

    /** Whether the peer was reached but TLS could not be agreed on, rather than the network having failed. */
    public static boolean tlsRefused(Throwable cause) {
        return cause instanceof DecoderException && cause.getCause() instanceof SSLException;
    }

    /** Whether a last message to the peer could reach it. */
    public static boolean peerListens(Throwable cause) {
        return cause instanceof LinkFault fault && fault.peerListens();
    }

    /** Whether this is a defect of ours or of a service rather than of the connection. */
    public static boolean isDefect(Throwable cause) {
        return !(cause instanceof LinkFault || cause instanceof DecoderException || cause instanceof IOException);
    }

    private static Throwable innermost(Throwable cause) {
        Throwable inner = cause;
        while (inner.getCause() != null && inner.getCause().getMessage() != null) {
            inner = inner.getCause();
        }
        return inner;
    }
}
