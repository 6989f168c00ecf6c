package io.nemcon.server.access;

import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;

/** Relates credentials to the name that the ledger keeps with each session. */
public final class SessionOwners {

    private SessionOwners() {}

    /**
     * Returns the name that the sessions of this credential have in the ledger. It is empty for the shared credential,
     * as it is for sessions from before there were credentials.
     */
    static String storedName(Credential credential) {
        return credential.role() == AccessRole.NODE || credential.name().equals(Credential.SHARED.name())
                ? ""
                : credential.name();
    }

    static String credentialName(String stored) {
        return stored.isEmpty() ? Credential.SHARED.name() : stored;
    }

    /** Whether the credential may act for a session that has this name in the ledger. */
    public static boolean mayUse(Credential credential, String stored) {
        return credential.role().mayOperate() || storedName(credential).equals(stored);
    }
}
