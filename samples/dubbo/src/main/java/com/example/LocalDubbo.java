package com.example;

import java.io.IOException;
import java.nio.file.Files;

/** Keeps Dubbo on this machine, with settings that it takes only as system properties. Delete it in production. */
public final class LocalDubbo {
    private LocalDubbo() {}

    /** Has to be called before Dubbo starts. */
    public static void configure() throws IOException {
        // Otherwise Dubbo pings the machine's other addresses, and registers one of them. It refuses 127.0.0.1.
        System.setProperty("dubbo.network.interface.ignored", ".*");
        System.setProperty("DUBBO_IP_TO_REGISTRY", "[::1]");
        // With no interface left, Dubbo logs a stack trace whenever it looks for the machine's address.
        System.setProperty("logging.level.org.apache.dubbo.common.utils.NetUtils", "error");
        // Dubbo keeps its caches in the home folder.
        System.setProperty("user.home", Files.createTempDirectory("dubbo").toString());
    }
}
