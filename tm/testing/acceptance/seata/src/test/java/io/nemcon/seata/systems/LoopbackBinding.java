package io.nemcon.seata.systems;

import static net.bytebuddy.matcher.ElementMatchers.named;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;

/**
 * Makes Netty's servers listen on the loopback address only. Seata's server listens on all addresses, and has no
 * setting to change that. The changed method runs once, at the start, so it has no effect on the measurement.
 */
final class LoopbackBinding {

    private static final String BOOTSTRAP = "io.netty.bootstrap.AbstractBootstrap";

    private LoopbackBinding() {}

    /** Writes a changed copy of one of Netty's classes to this folder, and returns a class path that prefers it. */
    static ClassPath applyTo(ClassPath original, Path folder) throws IOException {
        List<ClassFileLocator> sources = new ArrayList<>(List.of(ClassFileLocator.ForClassLoader.ofPlatformLoader()));
        for (Path jar : original.entries()) {
            sources.add(ClassFileLocator.ForJarFile.of(jar.toFile()));
        }
        try (ClassFileLocator classes = new ClassFileLocator.Compound(sources)) {
            new ByteBuddy()
                    .redefine(TypePool.Default.of(classes).describe(BOOTSTRAP).resolve(), classes)
                    .visit(Advice.to(LoopbackBinding.class).on(named("doBind")))
                    .make()
                    .saveIn(folder.toFile());
        }
        return original.withFirst(folder);
    }

    /** Byte Buddy copies this code to the beginning of Netty's method, where the assignment replaces the argument. */
    @Advice.OnMethodEnter
    static void replaceAddress(@Advice.Argument(value = 0, readOnly = false) SocketAddress address) {
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), ((InetSocketAddress) address).getPort());
    }
}
