package io.nemcon.cli.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Writes what an archive and a package have for {@code man} and for completion. The build runs it. */
public final class Manual {

    private final CommandLine root;

    Manual(CommandLine root) {
        this.root = root;
    }

    /** @param arguments the folder to write to, the class of the root command, and those of further subcommands */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        CommandLine root = new CommandLine(command(arguments[1]));
        for (int i = 2; i < arguments.length; i++) {
            root.addSubcommand(command(arguments[i]));
        }
        new Manual(root).write(Path.of(arguments[0]));
    }

    private static Object command(String type) throws ReflectiveOperationException {
        return Class.forName(type).getDeclaredConstructor().newInstance();
    }

    void write(Path folder) throws IOException {
        Path pages = Files.createDirectories(folder.resolve("man").resolve("man1"));
        for (Map.Entry<String, String> page : pages().entrySet()) {
            Files.writeString(pages.resolve(page.getKey() + ".1"), page.getValue());
        }
        Path completions =
                Files.createDirectories(folder.resolve("bash-completion").resolve("completions"));
        Files.writeString(completions.resolve(root.getCommandName()), CompletionCommand.script(root));
    }

    /** Returns the page of each command, by its name. */
    Map<String, String> pages() throws IOException {
        Map<String, String> pages = new TreeMap<>();
        add(pages, root.getCommandSpec());
        return pages;
    }

    private static void add(Map<String, String> pages, CommandSpec command) throws IOException {
        ManPage page = new ManPage(command);
        pages.put(page.name(), page.text());
        for (CommandLine sub : command.subcommands().values()) {
            if (isExplained(sub.getCommandSpec())) {
                add(pages, sub.getCommandSpec());
            }
        }
    }

    /** Whether a command has a page. The help is not explained. */
    static boolean isExplained(CommandSpec command) {
        return !command.helpCommand() && !command.usageMessage().hidden();
    }
}
