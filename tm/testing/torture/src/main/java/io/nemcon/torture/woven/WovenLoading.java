package io.nemcon.torture.woven;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/** An agent of the JVM: has a process load the woven classes of a jar in place of those on its class path. */
public final class WovenLoading {

    private static final String FOLDER = "woven/";
    private static final String SUFFIX = ".class";

    /** Woven classes by their internal names. Of all jars, since a process may be started with several. */
    private static final Map<String, byte[]> WOVEN = new HashMap<>();

    private WovenLoading() {}

    /** Returns the name of a class's entry in the jar. Not that of a class file: the JVM would find it there. */
    static String entryOf(String type) {
        return FOLDER + type.replace('.', '/') + SUFFIX;
    }

    /** Called by the JVM before the process's main method. */
    public static void premain(String jar, Instrumentation jvm) throws IOException {
        try (JarFile woven = new JarFile(jar)) {
            for (Enumeration<JarEntry> entries = woven.entries(); entries.hasMoreElements(); ) {
                JarEntry entry = entries.nextElement();
                if (entry.getName().startsWith(FOLDER)) {
                    String type = entry.getName()
                            .substring(FOLDER.length(), entry.getName().length() - SUFFIX.length());
                    try (InputStream bytes = woven.getInputStream(entry)) {
                        if (WOVEN.put(type, bytes.readAllBytes()) != null) {
                            throw new IllegalStateException(
                                    "two jars have woven " + type + ": weave it once, with all");
                        }
                    }
                }
            }
        }
        jvm.addTransformer(new Exchange());
    }

    private static final class Exchange implements ClassFileTransformer {

        @Override
        public byte @Nullable [] transform(
                @Nullable ClassLoader loader,
                @Nullable String name,
                @Nullable Class<?> redefined,
                @Nullable ProtectionDomain domain,
                byte[] bytes) {
            return name == null ? null : WOVEN.get(name);
        }
    }
}
