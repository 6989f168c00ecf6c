package io.nemcon.torture.point;

import io.nemcon.fixtures.process.ParentPipe;
import java.util.List;
import java.util.function.Consumer;

/**
 * The line-based protocol with which the test driver controls a child process. The child receives {@code arm POINT
 * ACTION}, {@code fail-until-disarmed POINT}, {@code disarm}, {@code resume}, and commands of its own. It sends {@code
 * armed}, {@code disarmed}, {@code ready}, {@code passed POINT ACTION}, and reports of its own. The child halts when
 * its parent exits.
 */
public final class ControlProtocol {

    public static final String ARM = "arm";
    public static final String FAIL_UNTIL_DISARMED = "fail-until-disarmed";
    public static final String ARMED = "armed";
    public static final String DISARM = "disarm";
    public static final String DISARMED = "disarmed";
    public static final String RESUME = "resume";
    public static final String READY = "ready";
    public static final String POINT_REACHED = "passed";

    private static final int PARENT_GONE_EXIT_CODE = 1;

    private ControlProtocol() {}

    /**
     * Prints and flushes a line, so that the parent receives it even if this process crashes immediately afterwards.
     */
    static void sendToParent(String line) {
        ParentPipe.say(line);
    }

    /** Arms the crash points in these command-line arguments, each of the form {@code POINT=ACTION}. */
    static void armAll(List<String> arguments) {
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            ArmedPoints.arm(CrashPoint.valueOf(parts[0]), Action.valueOf(parts[1]));
        }
    }

    /** Starts a thread that reads commands from standard input. */
    static void listenForCommands(Consumer<String> otherLineHandler) {
        ParentPipe.listen(
                line -> handleCommand(line, otherLineHandler),
                () -> Runtime.getRuntime().halt(PARENT_GONE_EXIT_CODE));
    }

    /** Executes a command that concerns crash points, and passes any other line to the handler. */
    public static void handleCommand(String line, Consumer<String> otherLineHandler) {
        String[] tokens = line.split(" ");
        switch (tokens[0]) {
            case ARM -> {
                ArmedPoints.arm(CrashPoint.valueOf(tokens[1]), Action.valueOf(tokens[2]));
                sendToParent(ARMED);
            }
            case FAIL_UNTIL_DISARMED -> {
                ArmedPoints.failUntilDisarmed(CrashPoint.valueOf(tokens[1]));
                sendToParent(ARMED);
            }
            case DISARM -> {
                ArmedPoints.disarm();
                sendToParent(DISARMED);
            }
            case RESUME -> ArmedPoints.resume();
            default -> otherLineHandler.accept(line);
        }
    }
}
