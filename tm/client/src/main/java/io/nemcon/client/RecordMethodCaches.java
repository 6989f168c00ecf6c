package io.nemcon.client;

import java.io.File;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.runtime.ObjectMethods;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Java 17 keeps the last class for which it has linked a record's equals, hashCode or toString, and with it that
 * class's loader (JDK-8078641). Linking them once for a class of the JDK lets a container unload the application. Later
 * JDKs hold the class only softly.
 */
final class RecordMethodCaches {

    private static final Logger LOG = LoggerFactory.getLogger(RecordMethodCaches.class);

    private RecordMethodCaches() {}

    static void displace() {
        if (Runtime.version().feature() > 17) {
            return;
        }
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            MethodHandle getter = lookup.findVirtual(File.class, "getPath", MethodType.methodType(String.class));
            for (String method : List.of("equals", "hashCode", "toString")) {
                ObjectMethods.bootstrap(lookup, method, MethodHandle.class, File.class, "path", getter);
            }
        } catch (Throwable refused) { // which is what the JDK's method declares
            LOG.debug(
                    "the JDK's caches of record methods could not be cleared, so they may keep this class loader in"
                            + " memory",
                    refused);
        }
    }
}
