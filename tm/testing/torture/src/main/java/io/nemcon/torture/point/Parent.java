package io.nemcon.torture.point;

import io.nemcon.fixtures.process.ParentPipe;
import java.util.List;
import java.util.function.Consumer;

/**
 * The protocol between a process of the matrix and its parent, a line for each message. Messages to the process are
 * {@code arm POINT ACTION}, {@code disarm}, {@code resume}, and its own commands. Messages from it are {@code armed},
 * {@code disarmed}, {@code ready}, {@code passed POINT ACTION}, and its own reports. The process ends when its parent
 * is gone.
 */
public final class Parent {

    public static final String ARM = "arm";
    public static final String ARMED = "armed";
    public static final String DISARM = "disarm";
    public static final String DISARMED = "disarmed";
    public static final String RESUME = "resume";
    public static final String READY = "ready";
    public static final String PASSED = "passed";

    private static final int ORPHANED = 1;

    private Parent() {}

    /** Prints a line. When this returns, the operating system has it, so that it outlives the process. */
    static void say(String line) {
        ParentPipe.say(line);
    }

    /** Arms the crash points in these arguments, {@code POINT=ACTION} each. */
    static void armAll(List<String> arguments) {
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            ArmedPoints.arm(CrashPoint.valueOf(parts[0]), Action.valueOf(parts[1]));
        }
    }

    /** Reads commands on a thread of its own. */
    static void listen(Consumer<String> others) {
        ParentPipe.listen(line -> hear(line, others), () -> Runtime.getRuntime().halt(ORPHANED));
    }

    /** Carries out a command, and hands on lines that are none. */
    public static void hear(String line, Consumer<String> others) {
        String[] words = line.split(" ");
        switch (words[0]) {
            case ARM -> {
                ArmedPoints.arm(CrashPoint.valueOf(words[1]), Action.valueOf(words[2]));
                say(ARMED);
            }
            case DISARM -> {
                ArmedPoints.disarm();
                say(DISARMED);
            }
            case RESUME -> ArmedPoints.resume();
            default -> others.accept(line);
        }
    }
}
