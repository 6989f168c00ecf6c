package io.nemcon.torture.woven;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.pool.TypePool;

/** Writes woven copies of classes into a jar, with which processes are started. */
public final class WovenClasses {

    private final ClassFileLocator files = ClassFileLocator.ForClassLoader.of(WovenClasses.class.getClassLoader());
    private final TypePool types = TypePool.Default.of(files);

    private WovenClasses() {}

    /**
     * Returns the JVM option with which a process that has this one's class path gets the woven classes. The jar
     * appears as a whole: another process may be starting with the one before.
     *
     * @param jar file to write
     * @throws IllegalStateException if a place does not exist; the message names it
     */
    public static String jvmOption(Path jar, List<Place> places) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(new Attributes.Name("Premain-Class"), WovenLoading.class.getName());
        Path unfinished = Files.createTempFile(jar.toAbsolutePath().getParent(), "woven", ".jar");
        try (OutputStream out = Files.newOutputStream(unfinished);
                JarOutputStream entries = new JarOutputStream(out, manifest)) {
            for (Map.Entry<String, byte[]> woven :
                    new WovenClasses().weave(places).entrySet()) {
                entries.putNextEntry(new ZipEntry(WovenLoading.entryOf(woven.getKey())));
                entries.write(woven.getValue());
            }
        }
        Files.move(unfinished, jar, StandardCopyOption.ATOMIC_MOVE);
        return "-javaagent:" + jar + "=" + jar;
    }

    private Map<String, byte[]> weave(List<Place> places) {
        Map<String, byte[]> woven = new LinkedHashMap<>();
        places.stream()
                .collect(groupingBy(Place::type, LinkedHashMap::new, toList()))
                .forEach((type, here) -> woven.put(type, weave(type, here)));
        return woven;
    }

    private byte[] weave(String name, List<Place> places) {
        TypePool.Resolution found = types.describe(name);
        if (!found.isResolved()) {
            throw new IllegalStateException(places.get(0).given() + ": there is no class " + name);
        }
        TypeDescription type = found.resolve();
        DynamicType.Builder<?> builder = new ByteBuddy().decorate(type, files);
        for (Place place : places) {
            var method = ElementMatchers.named(place.method())
                    .and(ElementMatchers.takesArguments(place.arguments()))
                    .and(ElementMatchers.not(ElementMatchers.isBridge()));
            if (type.getDeclaredMethods().filter(method).isEmpty()) {
                throw new IllegalStateException(place.given() + ": there is no method " + name + "." + place.method()
                        + " with " + place.arguments() + " arguments");
            }
            builder = builder.visit(Advice.withCustomMapping()
                    .bind(Given.class, place.given())
                    .to(place.advice())
                    .on(method));
        }
        try (DynamicType.Unloaded<?> made = builder.make()) {
            return made.getBytes();
        }
    }
}
