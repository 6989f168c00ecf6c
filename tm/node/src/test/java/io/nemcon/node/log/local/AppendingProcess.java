package io.nemcon.node.log.local;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.OpenedLog.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The main of a process that appends from four threads until it is killed, and prints "index text" once acknowledged.
 */
final class AppendingProcess {

    private static final int THREADS = 4;

    private AppendingProcess() {}

    /** Starts the process on the log in {@code folder}. Its standard error goes to a file in {@code output}. */
    static ChildProcess start(Path folder, Path output) throws IOException {
        JvmLaunch launch = JvmLaunch.plain(List.of("-Xmx64m"));
        return ChildProcess.start("appending", output, launch, AppendingProcess.class, folder.toString());
    }

    public static void main(String[] args) {
        OpenedLog opened;
        try {
            opened = OpenedLog.on(new LocalLogConfig(Path.of(args[0]), 256 << 10, 4 << 10, 1000, 600 << 10));
        } catch (LogException e) {
            System.out.println(e.getMessage());
            return;
        }
        System.out.println("open");
        AtomicLong next = new AtomicLong(opened.list.entries.size());
        for (int i = 0; i < THREADS; i++) {
            new Thread(() -> append(opened, next)).start();
        }
    }

    private static void append(OpenedLog opened, AtomicLong next) {
        while (true) {
            long number = next.incrementAndGet();
            Answer answer = opened.propose(opened.term() + "." + number + ".".repeat((int) (number % 200)));
            System.out.println(answer.index + " " + opened.term() + "." + number);
        }
    }
}
