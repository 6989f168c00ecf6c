package io.nemcon.daemon.agent;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.wire.config.Setting;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A configuration key of one resource, such as {@code resource.NAME.url}.
 *
 * @param resource the resource's name
 * @param field the rest of the key, such as {@code url} or {@code property.ssl}
 */
record ResourceKey(String resource, String field) implements Setting {

    static final String URL = "url";
    static final String CLASS = "class";
    static final String USER = "user";
    static final String PASSWORD = "password";
    static final String PASSWORD_FILE = "passwordFile";
    static final String WITNESS_SCHEMA = "witnessSchema";
    static final String MODE = "mode";

    static final String OUTBOX = "outbox";

    static final String OUTBOX_CONCURRENCY = "outbox.concurrency";
    static final String REDO_FOLDER = "redo.folder";
    static final String OUTBOX_OWNER = "outbox.owner";
    static final String OUTBOX_OTHER_OWNERS = "outbox.otherOwners";
    static final String OUTBOX_ADOPT = "outbox.adopt";

    /** Begins the settings of the outbox's target. */
    static final String OUTBOX_PROPERTY = "outbox.property.";

    /** Fields that are for the resource's adapter, and not for its driver. */
    static final List<String> OF_ADAPTER = List.of(
            CLASS,
            WITNESS_SCHEMA,
            MODE,
            REDO_FOLDER,
            "redo.keep",
            "redo.keepInDatabase",
            "redo.sizeMax",
            OUTBOX,
            OUTBOX_CONCURRENCY,
            OUTBOX_OWNER,
            OUTBOX_OTHER_OWNERS,
            OUTBOX_ADOPT);

    static final String PROPERTY = "property.";

    private static final Pattern SHAPE = Pattern.compile("resource\\.([^.]+)\\.(url|user|password|passwordFile|"
            + OF_ADAPTER.stream().map(Pattern::quote).collect(Collectors.joining("|"))
            + "|(?:outbox\\.)?property\\.[^.].*)");

    /** Every key of a resource. */
    static List<ResourceKey> all(String resource, String property) {
        List<String> fields = new ArrayList<>(List.of(URL, USER, PASSWORD, PASSWORD_FILE));
        fields.addAll(OF_ADAPTER);
        fields.add(OUTBOX_PROPERTY + property);
        fields.add(PROPERTY + property);
        return fields.stream().map(field -> new ResourceKey(resource, field)).toList();
    }

    static Optional<ResourceKey> parse(String key) {
        Matcher matcher = SHAPE.matcher(key);
        return matcher.matches() ? Optional.of(new ResourceKey(matcher.group(1), matcher.group(2))) : Optional.empty();
    }

    @Override
    public String key() {
        return "resource." + resource + "." + field;
    }

    @Override
    public String byDefault() {
        return "";
    }

    @Override
    public String meaning() {
        return switch (field) {
            case URL -> "URL of a database or broker to recover; " + resource + " is its name in the applications";
            case CLASS -> "the driver's XADataSource or XAConnectionFactory, if the URL does not determine it";
            case USER -> "database user who finishes branches";
            case PASSWORD -> "password of that user";
            case PASSWORD_FILE -> "file with the password on its first line";
            case WITNESS_SCHEMA ->
                "schema of the table nemcon_witness for MariaDB, MySQL and XA data sources (default: the connection's)";
            case MODE -> "two-phase (default), local or undo; selects the checks, as all modes are recovered";
            case REDO_FOLDER -> "folder for a redo log, not on the database's disks (default: no redo log)";
            case "redo.keep" -> "how long a redo file is kept after its last write (default: 7d)";
            case "redo.keepInDatabase" -> "how long the changes also stay in the database (default: 24h)";
            case "redo.sizeMax" ->
                "maximum size of all redo files; above it the oldest are deleted early (default:" + " 100GB)";
            case OUTBOX -> "where messages of the outbox are delivered: kafka (default: by applications)";
            case OUTBOX_CONCURRENCY -> "threads that call the outbox target at once, 1 to 128 (default: 1)";
            case OUTBOX_OWNER -> "owner whose messages are delivered (default: " + resource + ")";
            case OUTBOX_OTHER_OWNERS -> "further owners whose messages are delivered, separated by commas";
            case OUTBOX_ADOPT -> "whether messages without an owner are delivered too (default: true)";
            default ->
                field.startsWith(OUTBOX_PROPERTY)
                        ? "a setting of the outbox target, such as bootstrap.servers"
                        : "a property for the driver";
        };
    }

    @Override
    public String shown(String value) {
        return isSecret() ? Setting.super.shown(value) : JdbcPasswords.masked(value);
    }

    /** A driver's properties are secret too: there may be passwords and keys among them. */
    @Override
    public boolean isSecret() {
        return field.equals(PASSWORD) || field.startsWith(PROPERTY) || field.startsWith(OUTBOX_PROPERTY);
    }
}
