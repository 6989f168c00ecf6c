package io.nemcon.cli.context;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** A context that another command than {@code context set} adds to those of the user. */
public final class NewContext {

    private final ContextFile file;
    private final String name;

    /** @throws IllegalArgumentException if no context can have this name */
    public NewContext(CommandSpec command, String name) {
        this.file = UserSettings.heededBy(command).file();
        this.name = ContextFile.checked(name);
    }

    /** @throws IllegalArgumentException if no context can have this name */
    public static void requireName(String name) {
        ContextFile.checked(name);
    }

    /** @throws IllegalArgumentException if the file of contexts is wrong */
    public boolean exists() {
        return file.read().all().containsKey(name);
    }

    /** Saves it. Only the user's first context becomes the current one. Returns the file of contexts. */
    public Path save(String nodes, Path trust, Path secretFile) throws IOException {
        boolean first = file.read().all().isEmpty();
        Map<GroupKey, String> settings = new EnumMap<>(GroupKey.class);
        settings.put(GroupKey.NODES, nodes);
        settings.put(GroupKey.TRUST, trust.toRealPath().toString());
        settings.put(GroupKey.SECRET_FILE, secretFile.toRealPath().toString());
        file.set(name, settings);
        if (first) {
            file.use(name);
        }
        return file.path();
    }
}
