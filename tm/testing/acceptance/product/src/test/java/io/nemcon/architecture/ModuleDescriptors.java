package io.nemcon.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The module descriptors of the libraries.
 *
 * @param modules by the module's name: the modules that each package is exported to, or none if it is exported to all
 */
record ModuleDescriptors(Map<String, Map<String, Set<String>>> modules) {

    private static final Pattern EXPORTS = Pattern.compile("\\bexports\\s+([\\w.]+)(?:\\s+to\\s+([\\w.,\\s]+))?;");

    static ModuleDescriptors read() {
        Map<String, Map<String, Set<String>>> modules = new HashMap<>();
        try {
            for (Library library : Library.all()) {
                Path descriptor = library.folder().resolve("src/main/module/module-info.java");
                modules.put(library.module(), exportsIn(Files.readString(descriptor)));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return new ModuleDescriptors(modules);
    }

    private static Map<String, Set<String>> exportsIn(String descriptor) {
        Map<String, Set<String>> exports = new HashMap<>();
        Matcher found = EXPORTS.matcher(descriptor);
        while (found.find()) {
            String to = found.group(2);
            exports.put(
                    found.group(1),
                    to == null ? Set.of() : Set.copyOf(List.of(to.strip().split("\\s*,\\s*"))));
        }
        return exports;
    }

    /** The module that a package is in; null if that has no descriptor. */
    @Nullable
    String moduleOf(String packageName) {
        return modules.keySet().stream()
                .filter(module -> packageName.equals(module) || packageName.startsWith(module + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse(null);
    }

    boolean isExported(String packageName, String to) {
        Set<String> modulesThatSeeIt = exportsOf(packageName).get(packageName);
        return modulesThatSeeIt != null && (modulesThatSeeIt.isEmpty() || modulesThatSeeIt.contains(to));
    }

    boolean isExportedToAll(String packageName) {
        return Set.of().equals(exportsOf(packageName).get(packageName));
    }

    private Map<String, Set<String>> exportsOf(String packageName) {
        String module = moduleOf(packageName);
        return module == null ? Map.of() : modules.getOrDefault(module, Map.of());
    }
}
