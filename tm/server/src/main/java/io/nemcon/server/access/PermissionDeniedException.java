package io.nemcon.server.access;

/** Thrown for a request that the sender's credential does not allow. Nothing has been done. */
final class PermissionDeniedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    PermissionDeniedException(String message) {
        super(message, null, false, false);
    }
}
