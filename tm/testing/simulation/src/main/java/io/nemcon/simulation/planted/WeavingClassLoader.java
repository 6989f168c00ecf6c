package io.nemcon.simulation.planted;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.pool.TypePool;

/**
 * Loads the product and the simulation a second time, with the code of all planted bugs woven in. The classes of the
 * application class loader stay unchanged.
 */
final class WeavingClassLoader extends ClassLoader {

    private static final String NEMCON_PACKAGE_PREFIX = "io.nemcon.";

    private final ClassFileLocator classFiles;
    private final TypePool typePool;
    private final List<WeavePoint> weavePoints = new ArrayList<>();

    WeavingClassLoader() {
        super(WeavingClassLoader.class.getClassLoader());
        this.classFiles = ClassFileLocator.ForClassLoader.of(getParent());
        this.typePool = TypePool.Default.of(classFiles);
        weavePoints.addAll(LedgerBugs.weavePoints());
        weavePoints.addAll(NodeBugs.weavePoints());
        weavePoints.addAll(ClientBugs.weavePoints());
        weavePoints.addAll(AgentBugs.weavePoints());
        weavePoints.addAll(BrokerBugs.weavePoints());
        weavePoints.addAll(JoinBugs.weavePoints());
        weavePoints.addAll(LockBugs.weavePoints());
        weavePoints.addAll(UndoBugs.weavePoints());
        weavePoints.addAll(LastResourceBugs.weavePoints());
        weavePoints.addAll(RegistryBugs.weavePoints());
        weavePoints.addAll(ZooKeeperTreeBugs.weavePoints());
    }

    /**
     * Loads every class that has a weave point. If a missing class or method were noticed only during a run, the
     * failure would be mistaken for the effect of a planted bug.
     */
    void loadAllWovenClasses() throws ClassNotFoundException {
        for (WeavePoint point : weavePoints) {
            loadClass(point.className());
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(NEMCON_PACKAGE_PREFIX)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? defineWovenClass(name) : loaded;
        }
    }

    private Class<?> defineWovenClass(String name) throws ClassNotFoundException {
        try {
            byte[] bytes = weaveClass(name);
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException | IllegalStateException missing) {
            throw new ClassNotFoundException(name, missing);
        }
    }

    private byte[] weaveClass(String name) throws IOException {
        List<WeavePoint> pointsInClass = weavePoints.stream()
                .filter(candidate -> candidate.className().equals(name))
                .toList();
        if (pointsInClass.isEmpty()) {
            return classFiles.locate(name).resolve();
        }
        TypeDescription type = typePool.describe(name).resolve();
        DynamicType.Builder<?> builder = new ByteBuddy().decorate(type, classFiles);
        for (WeavePoint point : pointsInClass) {
            var method = ElementMatchers.named(point.methodName())
                    .and(ElementMatchers.takesArguments(point.parameterCount()))
                    .and(ElementMatchers.not(ElementMatchers.isBridge()));
            if (type.getDeclaredMethods().filter(method).isEmpty()) {
                throw new IllegalStateException(
                        "no bug can be planted into " + name + "." + point.methodName() + ": there is no such method");
            }
            builder = builder.visit(Advice.to(point.advice()).on(method));
        }
        return builder.make().getBytes();
    }
}
