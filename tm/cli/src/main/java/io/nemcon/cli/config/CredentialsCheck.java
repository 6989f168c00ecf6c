package io.nemcon.cli.config;

import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.access.NamePatterns;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.server.Credentials;
import java.util.regex.Pattern;

/** Says what the credentials of a node allow, and warns of those that allow more than may be intended. */
record CredentialsCheck(WireSecurity security, ConfigFindings findings) {

    private static final Pattern RESOURCE = Pattern.compile("[A-Za-z0-9._-]{0,64}\\*?");
    private static final Pattern CREDENTIAL = Pattern.compile("[A-Za-z0-9._@-]{0,64}\\*?");

    private static final String ALL_RIGHTS =
            "can resolve transactions, change the members, close any session and save a backup";

    void run() {
        if (security.credentialsFile() != null) {
            named();
        } else if (security.authenticated()) {
            findings.note("whoever has "
                    + (security.secret() == null ? "a trusted client certificate " : "the shared secret ") + ALL_RIGHTS
                    + ". To give applications and monitoring fewer rights, set security.credentialsFile");
        }
    }

    private void named() {
        Credentials credentials;
        try {
            credentials = Credentials.readForNode(security);
        } catch (ConfigException unusable) {
            String.valueOf(unusable.getMessage()).lines().forEach(findings::fault);
            return;
        }
        if (security.secret() != null) {
            findings.note("whoever has the nodes' own secret " + ALL_RIGHTS + ", so give it to nodes only");
        }
        credentials.named().forEach(this::describe);
        for (String name : credentials.rotating()) {
            findings.warning(name + ".oldSecret is still accepted: remove it once all clients have the new secret");
        }
    }

    private void describe(Credential credential) {
        if (credential.role() != AccessRole.APPLICATION) {
            findings.note("the credential " + credential.name() + " has the role " + credential.role());
            return;
        }
        findings.note("the credential " + credential.name() + " has the role application (resources: "
                + credential.resources() + "; locks: " + credential.locks() + "; services: " + credential.services()
                + "; joins: " + credential.joins() + ")");
        checkNames(credential.name() + ".resources", credential.resources(), RESOURCE);
        checkNames(credential.name() + ".joins", credential.joins(), CREDENTIAL);
        checkSeparators(credential.name() + ".locks", credential.locks());
        checkSeparators(credential.name() + ".services", credential.services());
        if (credential.resources().matchesAll()) {
            findings.warning(credential.name() + " may take part in the recovery of every database, and so affect other"
                    + " applications' transactions: list its databases in " + credential.name() + ".resources");
        }
    }

    /** A node starts with such an entry all the same, because it allows nothing, and the other entries work. */
    private void checkNames(String key, NamePatterns limit, Pattern valid) {
        for (String pattern : limit.patterns()) {
            if (!valid.matcher(pattern).matches()) {
                findings.fault(key + ": '" + pattern + "' is not a valid name, so it allows nothing. Separate several"
                        + " names with commas");
            }
        }
    }

    /** Only a warning, because the name of a lock or a service may have a semicolon. */
    private void checkSeparators(String key, NamePatterns limit) {
        for (String pattern : limit.patterns()) {
            if (pattern.contains(";")) {
                findings.warning(key + " has the single name '" + pattern + "': separate several names with commas");
            }
        }
    }
}
