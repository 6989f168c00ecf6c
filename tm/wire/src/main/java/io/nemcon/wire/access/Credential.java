package io.nemcon.wire.access;

import io.nemcon.core.protocol.Command;

/**
 * An authenticated identity and its rights. It does not contain the secret. The four limits apply to applications only.
 *
 * @param resources the resources that it may commit in and recover
 * @param locks the locks and elections that it may take
 * @param services the services that it may register instances of
 * @param joins the other credentials whose transactions it may join
 */
public record Credential(
        String name,
        AccessRole role,
        NamePatterns resources,
        NamePatterns locks,
        NamePatterns services,
        NamePatterns joins) {

    /** The identity of everybody who has the nodes' own secret, and of everybody in a group without credentials. */
    public static final Credential SHARED = new Credential(
            "shared", AccessRole.NODE, NamePatterns.ALL, NamePatterns.ALL, NamePatterns.ALL, NamePatterns.ALL);

    /**
     * Returns the name to record for a change: this credential's, followed by the name that the caller has given if
     * that is another one. The name that a node gives is kept as it is, because nodes pass on the names of those who
     * have logged in to them.
     */
    public String auditName(String given) {
        if (role == AccessRole.NODE) {
            return given;
        }
        if (given.isBlank() || given.equals(name)) {
            return name;
        }
        int room = Command.FromOperator.WHO_LENGTH_MAX - name.length() - " ()".length();
        int end = Math.min(given.length(), room);
        return name + " (" + given.substring(0, Character.isHighSurrogate(given.charAt(end - 1)) ? end - 1 : end) + ")";
    }

    /** Returns the message of a refusal, for a deed such as "save a backup" that its role does not allow. */
    public String denial(String deed) {
        return "permission denied: the credential '" + name + "' has the role " + role + ", which may not " + deed;
    }
}
