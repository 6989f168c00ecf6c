package io.nemcon.wire.credentials;

import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.access.NamePatterns;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.config.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Parses a credentials file, a properties file with keys of the form {@code NAME.role}. Its messages quote no value of
 * a secret and no malformed key, because a secret on a line of its own is read as a key.
 */
public final class CredentialsFile {

    /** Credentials in the credentials file of a node. */
    public static final int CREDENTIALS_MAX = 1_000;

    private static final Pattern KEY = Pattern.compile("([A-Za-z0-9][A-Za-z0-9_.@-]{0,63})\\.([A-Za-z]{1,20})");
    private static final List<String> SECRETS = List.of("secret", "oldSecret");
    private static final List<String> LIMITS = List.of("resources", "locks", "services", "joins");
    private static final List<String> FIELDS = Stream.of(List.of("role", "certificate"), SECRETS, LIMITS)
            .flatMap(List::stream)
            .toList();

    /** A credential, with the secrets and the subjects of client certificates that prove it. */
    public record Entry(Credential credential, List<String> secrets, List<X500Principal> subjects) {

        @Override
        public String toString() {
            return credential.toString();
        }
    }

    private final List<String> faults = new ArrayList<>();

    private CredentialsFile() {}

    /** @throws ConfigException with every fault of the file */
    public static List<Entry> read(Path file) throws ConfigException {
        CredentialsFile parser = new CredentialsFile();
        List<Entry> entries = parser.entries(file);
        if (!parser.faults.isEmpty()) {
            throw new ConfigException(parser.faults.stream()
                    .distinct()
                    .map(fault -> file + ": " + fault)
                    .toList());
        }
        return entries;
    }

    private List<Entry> entries(Path file) {
        Set<String> repeated = new HashSet<>();
        Map<String, String> content;
        try {
            if (TextFile.read(file).isBlank()) {
                faults.add(
                        "it is empty, as after a failed copy; if it is meant to have no credentials, write a comment into it");
            }
            content = TextFile.properties(file, repeated::add);
        } catch (IOException unreadable) {
            faults.add("it can't be read: " + unreadable.getMessage());
            return List.of();
        }
        Map<String, Map<String, String>> byName = new TreeMap<>();
        content.forEach((key, value) -> {
            Matcher parts = KEY.matcher(key);
            if (!parts.matches()) {
                faults.add("a key does not have the form NAME.FIELD, such as shop.role, where NAME has 1 to 64 of the"
                        + " characters a-z A-Z 0-9 . _ - @");
            } else if (!FIELDS.contains(parts.group(2))) {
                faults.add("the key " + key + " is unknown: the fields are " + String.join(", ", FIELDS));
            } else {
                if (repeated.contains(key)) {
                    faults.add(key + " occurs more than once with different values: keep one");
                }
                byName.computeIfAbsent(parts.group(1), name -> new HashMap<>()).put(parts.group(2), value);
            }
        });
        if (byName.size() > CREDENTIALS_MAX) {
            faults.add("it has " + byName.size() + " credentials, but limit credentialsMax is " + CREDENTIALS_MAX);
        }
        List<Entry> entries = new ArrayList<>();
        byName.forEach((name, fields) -> entries.add(entry(name, fields)));
        requireDistinct(entries, Entry::secrets, "secret");
        requireDistinct(entries, Entry::subjects, "certificate");
        return entries;
    }

    private Entry entry(String name, Map<String, String> fields) {
        AccessRole role = role(name, fields.getOrDefault("role", ""));
        if (role != AccessRole.APPLICATION && LIMITS.stream().anyMatch(fields::containsKey)) {
            faults.add(name + " has one of the limits " + String.join(", ", LIMITS)
                    + ", but they apply only to the role application");
        }
        if (!fields.containsKey("secret") && !fields.containsKey("certificate")) {
            faults.add(name + " needs " + name + ".secret or " + name + ".certificate");
        }
        Credential credential = new Credential(
                name,
                role,
                limit(name, fields, "resources", NamePatterns.ALL),
                limit(name, fields, "locks", NamePatterns.ALL),
                limit(name, fields, "services", NamePatterns.ALL),
                limit(name, fields, "joins", NamePatterns.NONE));
        return new Entry(credential, secrets(name, fields), subjects(name, fields.get("certificate")));
    }

    private AccessRole role(String name, String text) {
        for (AccessRole role : AccessRole.values()) {
            if (role.toString().equalsIgnoreCase(text)) {
                return role;
            }
        }
        faults.add(name + ".role must be node, operator, application or reader");
        return AccessRole.APPLICATION;
    }

    private NamePatterns limit(String name, Map<String, String> fields, String field, NamePatterns byDefault) {
        String text = fields.get(field);
        try {
            return text == null ? byDefault : NamePatterns.parse(requireBare(name + "." + field, text));
        } catch (IllegalArgumentException bad) {
            faults.add(name + "." + field + ": " + bad.getMessage());
            return NamePatterns.NONE;
        }
    }

    private List<String> secrets(String name, Map<String, String> fields) {
        List<String> secrets = new ArrayList<>();
        for (String field : SECRETS) {
            String secret = fields.get(field);
            if (secret != null && secret.length() < WireSecurity.SECRET_CHARACTERS_MIN) {
                faults.add(name + "." + field + " must have at least " + WireSecurity.SECRET_CHARACTERS_MIN
                        + " characters");
            } else if (secret != null) {
                secrets.add(requireBare(name + "." + field, secret));
            }
        }
        return secrets;
    }

    /** A properties file takes quotes and trailing comments as a part of the value, which is rarely what was meant. */
    private String requireBare(String key, String value) {
        if (value.matches("\".*\"|'.*'|.*\\s#.*")) {
            faults.add(key + " has quotes around its value or a comment after it: remove them");
        }
        return value;
    }

    private List<X500Principal> subjects(String name, @Nullable String text) {
        try {
            List<X500Principal> subjects = text == null
                    ? List.of()
                    : Stream.of(text.split(";", -1)).map(X500Principal::new).toList();
            if (subjects.stream().noneMatch(subject -> subject.getName().isEmpty())) {
                return subjects;
            }
        } catch (IllegalArgumentException malformed) {
            // reported below
        }
        faults.add(name + ".certificate must be the subject of a certificate, such as CN=shop,O=Example. Separate"
                + " several subjects with semicolons");
        return List.of();
    }

    private void requireDistinct(List<Entry> entries, Function<Entry, List<?>> proofs, String what) {
        Map<Object, String> names = new HashMap<>();
        for (Entry entry : entries) {
            String name = entry.credential().name();
            for (Object proof : proofs.apply(entry)) {
                String other = names.put(proof, name);
                if (other != null && !other.equals(name)) {
                    faults.add(other + " and " + name + " have the same " + what + ": give each its own");
                }
            }
        }
    }
}
