package io.nemcon.cli.manual;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The man page of one command, in the format of man(7).
 *
 * <p>Picocli's own generator writes AsciiDoc, and what makes a man page of that is a program in Ruby.
 */
final class ManPage {

    /** Wide enough for every synopsis in one line, which man wraps itself. */
    private static final int WIDTH = 10_000;

    /** Resource with what the root's page has beyond its model. */
    private static final String REST_OF_ROOT = "nemcon.man";

    private final CommandSpec command;
    private final UsageMessageSpec usage;
    private final StringBuilder page = new StringBuilder();

    ManPage(CommandSpec command) {
        this.command = command;
        this.usage = command.usageMessage().autoWidth(false).width(WIDTH);
    }

    /** Returns the name by which {@code man} finds it, such as {@code nemcon-tx-list}. */
    String name() {
        return name(command);
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName("-");
    }

    String text() throws IOException {
        line(".TH " + escaped(name().toUpperCase(Locale.ROOT)) + " 1 \"\" \""
                + escaped(
                        command.root().version().length == 0
                                ? ""
                                : command.root().version()[0]) + "\"");
        line(".nh"); // no hyphens in names of commands
        line(".ad l");
        List<String> description = lines(usage.description());
        section("NAME");
        line(escaped(name()) + " \\- " + escaped(summary(command)));
        section("SYNOPSIS");
        synopsis();
        section("DESCRIPTION");
        prose(description);
        options();
        subcommands();
        exitCodes();
        footer();
        if (command.parent() == null) {
            rest();
        }
        related();
        return page.toString();
    }

    /** Returns the first sentence of the description, without its full stop. */
    private static String summary(CommandSpec command) {
        return lines(command.usageMessage().description()).stream()
                .findFirst()
                .orElse("")
                .replaceFirst("\\.( .*)?$", "");
    }

    private void synopsis() {
        String synopsis = new Help(command, Help.Ansi.OFF).synopsis(0).strip();
        String name = command.qualifiedName();
        line(".B " + escaped(name));
        line(escaped(synopsis.substring(name.length()).strip()));
    }

    private void options() {
        List<ArgSpec> all = new ArrayList<>(command.positionalParameters());
        command.options().stream()
                .sorted((one, other) -> one.longestName().compareTo(other.longestName()))
                .forEach(all::add);
        all.removeIf(ArgSpec::hidden);
        if (!all.isEmpty()) {
            section("OPTIONS");
        }
        Help.IParamLabelRenderer labels = new Help(command, Help.Ansi.OFF).parameterLabelRenderer();
        for (ArgSpec one : all) {
            String label =
                    labels.renderParameterLabel(one, Help.Ansi.OFF, List.of()).toString();
            String names = one instanceof OptionSpec option ? String.join(", ", option.names()) : "";
            term(names, names.isEmpty() ? label.strip() : label, lines(one.description()));
        }
    }

    /** Writes a term with its explanation below. */
    private void term(String bold, String plain, List<String> explanation) {
        line(".TP");
        line((bold.isEmpty() ? "" : "\\fB" + escaped(bold) + "\\fR") + escaped(plain));
        line(explanation.isEmpty() ? "\\&" : escaped(String.join(" ", explanation)));
    }

    private void subcommands() {
        List<CommandSpec> subcommands = subcommandsOf(command);
        if (!subcommands.isEmpty()) {
            section("COMMANDS");
            subcommands.forEach(one -> term(one.name(), "", List.of(summary(one) + ".")));
        }
    }

    private static List<CommandSpec> subcommandsOf(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(Manual::isExplained)
                .toList();
    }

    private void exitCodes() {
        Map<String, String> codes = usage.exitCodeList();
        if (!codes.isEmpty()) {
            section("EXIT STATUS");
            codes.forEach((code, meaning) -> term(code, "", List.of(meaning)));
        }
    }

    private void footer() {
        List<String> footer = lines(usage.footerHeading());
        footer.addAll(lines(usage.footer()));
        if (footer.stream().allMatch(String::isBlank)) {
            return;
        }
        int examples = footer.size();
        for (int i = 0; i < footer.size(); i++) {
            if (footer.get(i).matches("Examples?:")) {
                examples = i;
            }
        }
        if (footer.subList(0, examples).stream().anyMatch(line -> !line.isBlank())) {
            section("NOTES");
            prose(footer.subList(0, examples));
        }
        if (examples < footer.size()) {
            section("EXAMPLES");
            prose(footer.subList(examples + 1, footer.size()));
        }
    }

    /** Writes text, which man wraps, and indented lines as they are. */
    private void prose(List<String> lines) {
        boolean literal = false;
        boolean begun = false;
        for (String text : lines) {
            if (text.isBlank()) {
                begun = false;
                continue;
            }
            if (literal != text.startsWith(" ")) {
                literal = !literal;
                line(literal ? ".PP\n.nf" : ".fi\n.PP");
            } else if (!literal) {
                line(begun ? ".br" : ".PP");
            }
            begun = true;
            line(escaped(text));
        }
        if (literal) {
            line(".fi");
        }
    }

    private void rest() throws IOException {
        try (InputStream in = ManPage.class.getResourceAsStream(REST_OF_ROOT)) {
            if (in == null) {
                throw new IOException(REST_OF_ROOT + " is missing from the package of " + ManPage.class.getName());
            }
            page.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private void related() {
        List<CommandSpec> related = new ArrayList<>(subcommandsOf(command));
        for (CommandSpec above = command.parent(); above != null; above = above.parent()) {
            related.add(above);
        }
        section("SEE ALSO");
        line(related.stream()
                .map(one -> "\\fB" + escaped(name(one)) + "\\fR(1)")
                .collect(Collectors.joining(",\n")));
    }

    private void section(String heading) {
        line(".SH " + heading);
    }

    private void line(String text) {
        page.append(text).append('\n');
    }

    /** Returns the lines that picocli would print: its texts are formats, and may have line ends in them. */
    private static List<String> lines(String... formats) {
        return Arrays.stream(formats)
                .flatMap(format ->
                        format.isEmpty() ? Stream.of("") : String.format(format).lines())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns a text in which nothing is taken for a command of man, nor for another sign than it is. */
    private static String escaped(String text) {
        String plain = text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .replace("`", "\\(ga")
                .replace("^", "\\(ha")
                .replace("~", "\\(ti");
        return plain.startsWith(".") ? "\\&" + plain : plain;
    }
}
