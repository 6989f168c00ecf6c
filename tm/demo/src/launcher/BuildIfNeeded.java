import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a checkout for {@code nemcon.cmd}, unless the last build is newer than every source. The JDK runs this file
 * from its source, with two arguments: the checkout, and the folder for its builds.
 *
 * <p>Each build has a folder of its own, because Windows cannot replace the jars of a running process. In it, the
 * manifest of {@code classpath.jar} lists the class path, which is too long for a command of {@code cmd}. The file
 * {@code current} names the folder of the newest build, and has the time at which that build began.
 */
final class BuildIfNeeded {

    /** Tells the script that the failure has been explained. Java itself exits with 1 if it cannot run this file. */
    private static final int EXPLAINED_FAILURE = 3;

    private static final String MODULE = "tm/demo";
    private static final int BUILDS_KEPT = 4;
    private static final int LOG_LINES_SHOWN = 25;
    private static final String JARS = "jars.txt";

    private final Path checkout;
    private final Path home;
    private final Path current;

    private BuildIfNeeded(Path checkout, Path home) {
        this.checkout = checkout;
        this.home = home;
        this.current = home.resolve("current");
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        BuildIfNeeded build = new BuildIfNeeded(Path.of(arguments[0]).toRealPath(), Path.of(arguments[1]).normalize());
        if (!build.isUpToDate()) {
            build.buildWithLock();
        }
    }

    private boolean isUpToDate() throws IOException {
        if (!Files.exists(current)) {
            return false;
        }
        Path jars = home.resolve(Files.readString(current).strip()).resolve(JARS);
        return Files.exists(jars)
                && Files.readAllLines(jars).stream().map(Path::of).allMatch(Files::exists)
                && !hasNewerSource(Files.getLastModifiedTime(current).toMillis());
    }

    private boolean hasNewerSource(long builtMs) throws IOException {
        List<Path> modules = new ArrayList<>(List.of(checkout));
        modules.addAll(children(checkout));
        modules.addAll(children(checkout.resolve("tm")));
        Stream.of("xa-adapters/jdbc", "xa-adapters/messages", "tm/testing/fixtures", "tm/testing/harness")
                .forEach(name -> modules.add(checkout.resolve(name)));
        for (Path folder : modules) {
            for (String source : List.of("pom.xml", ".mvn", "src/main")) {
                if (tree(folder.resolve(source)).stream().anyMatch(file -> modifiedMs(file) > builtMs)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** One launcher builds at a time. A second one waits, and then finds the work done. */
    private void buildWithLock() throws IOException, InterruptedException {
        Files.createDirectories(home);
        Path lock = checkout.resolve("target/launcher.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (channel.tryLock() == null) {
                say("waiting for another launcher's build");
                channel.lock();
            }
            if (!isUpToDate()) {
                FileTime began = FileTime.fromMillis(System.currentTimeMillis());
                runMaven();
                publish(began);
                deleteOldBuilds();
            }
        }
    }

    private void runMaven() throws IOException, InterruptedException {
        Path log = home.resolve("build.log");
        ProcessBuilder maven = new ProcessBuilder(
                        findMaven(), "-B", "-ntp", "-Dmaven.test.skip=true", "-pl", MODULE, "-am", "package")
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
        say((Files.exists(current)
                        ? "sources changed, building again"
                        : "building on first use, which takes some minutes where Maven has to fetch libraries")
                + " (log: " + log + ")");
        if (maven.start().waitFor() != 0) {
            List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
            lines.stream().skip(Math.max(0, lines.size() - LOG_LINES_SHOWN)).forEach(System.err::println);
            throw exit("the build failed; the whole log is " + log);
        }
    }

    private static String findMaven() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> Stream.of("mvn.cmd", "mvn.exe").map(name -> new File(folder.replace("\"", ""), name)))
                .filter(File::isFile)
                .map(File::getAbsolutePath)
                .findFirst()
                .orElseThrow(() -> exit("no mvn on the PATH: install Maven 3.10 or newer."));
    }

    private void publish(FileTime began) throws IOException {
        Path target = checkout.resolve(MODULE).resolve("target");
        List<Path> built = new ArrayList<>(List.of(target.resolve("nemcon-demo.jar")));
        for (String jar : Files.readString(target.resolve("classpath.txt")).strip().split(File.pathSeparator)) {
            built.add(Path.of(jar).toRealPath());
        }
        Path folder = Files.createTempDirectory(home, "build-");
        List<Path> jars = new ArrayList<>();
        for (Path jar : built) {
            jars.add(jar.startsWith(checkout) ? Files.copy(jar, folder.resolve(jar.getFileName())) : jar);
        }
        Files.write(folder.resolve(JARS), jars.stream().map(Path::toString).toList());
        writeClassPath(folder.resolve("classpath.jar"), jars);
        Path next = Files.writeString(folder.resolve("current"), folder.getFileName() + "\r\n");
        Files.setLastModifiedTime(next, began);
        Files.move(next, current, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void writeClassPath(Path file, List<Path> jars) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        String urls = jars.stream().map(jar -> jar.toUri().toASCIIString()).collect(Collectors.joining(" "));
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, urls);
        try (OutputStream out = Files.newOutputStream(file)) {
            new JarOutputStream(out, manifest).close();
        }
    }

    /** A jar that a process still has open cannot be deleted, and is tried again after the next build. */
    private void deleteOldBuilds() throws IOException {
        List<Path> newestFirst = children(home);
        newestFirst.sort(Comparator.comparingLong(BuildIfNeeded::modifiedMs).reversed());
        for (Path old : newestFirst.stream().skip(BUILDS_KEPT).toList()) {
            FileTime built = Files.getLastModifiedTime(old);
            tree(old).stream().sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
            old.toFile().setLastModified(built.toMillis());
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(Files::isDirectory).collect(Collectors.toCollection(ArrayList::new));
        }
    }

    private static List<Path> tree(Path root) throws IOException {
        if (!Files.exists(root)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(root)) {
            return all.toList();
        }
    }

    private static long modifiedMs(Path file) {
        return file.toFile().lastModified();
    }

    private static void say(String message) {
        System.err.println("nemcon: " + message);
    }

    private static AssertionError exit(String message) {
        say(message);
        System.exit(EXPLAINED_FAILURE);
        return new AssertionError(message);
    }
}
