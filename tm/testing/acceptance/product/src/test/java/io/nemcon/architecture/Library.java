package io.nemcon.architecture;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A library that applications link.
 *
 * @param module the name of its module, which all of its packages begin with
 * @param api the names of the types that applications use, and adapters for other databases
 */
record Library(Path folder, String module, List<String> api) {

    private static final Path CHECKOUT = Path.of("../../../..");
    private static final Pattern IN_BUILD = Pattern.compile("<module>([\\w/-]+)</module>");
    private static final Pattern MODULE = Pattern.compile("<module.name>(.*?)</module.name>");
    private static final Pattern API = Pattern.compile("<(api|spi)>(.*?)</\\1>", Pattern.DOTALL);
    private static final Pattern TYPE = Pattern.compile("([\\w/]+)\\.java");

    static List<Library> all() throws IOException {
        List<Library> found = new ArrayList<>();
        String parent = Files.readString(CHECKOUT.resolve("pom.xml"));
        Matcher module = IN_BUILD.matcher(parent);
        while (module.find()) {
            Path folder = CHECKOUT.resolve(module.group(1));
            String pom = Files.readString(folder.resolve("pom.xml"));
            List<String> api = API.matcher(pom)
                    .results()
                    .flatMap(list -> typesIn(list.group(2)).stream())
                    .toList();
            Matcher name = MODULE.matcher(pom);
            if (!api.isEmpty() && name.find()) {
                found.add(new Library(folder, name.group(1), api));
            }
        }
        return found;
    }

    private static List<String> typesIn(String sources) {
        return TYPE.matcher(sources)
                .results()
                .map(found -> found.group(1).replace('/', '.'))
                .filter(type -> !type.endsWith(".package-info"))
                .toList();
    }

    /** The names of all its public types that are in a file of their own. */
    List<String> publicTypes() throws IOException {
        Path sources = folder.resolve("src/main/java");
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".java")).toList()) {
                if (isPublic(file)) {
                    String name = sources.relativize(file).toString().replace(".java", "");
                    found.add(name.replace(File.separatorChar, '.'));
                }
            }
        }
        return found;
    }

    private static boolean isPublic(Path source) throws IOException {
        String name = source.getFileName().toString().replace(".java", "");
        return Pattern.compile("^public .*\\b(class|interface|enum|record) " + name + "\\b", Pattern.MULTILINE)
                .matcher(Files.readString(source))
                .find();
    }
}
