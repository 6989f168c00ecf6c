package io.nemcon.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.risk.RiskKind;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Generates the list of docs/reference/risks.md from {@link RiskKind}, and checks that the page has it. {@code
 * -Dtranscripts.update=true} writes it into the page.
 */
class RisksPageTest {
    private static final Path CHECKOUT = Path.of("../../../..");
    private static final Path PAGE = CHECKOUT.resolve("docs/reference/risks.md");
    private static final Path SOURCE = CHECKOUT.resolve("tm/client/src/main/java/io/nemcon/client/risk/RiskKind.java");
    private static final String MARKER = "<!-- generated: risks -->\n";
    /** The comment that begins a group of constants, or a constant. */
    private static final Pattern ENTRY = Pattern.compile("(?m)^    (?:// (.+)|([A-Z_]+)\\()");

    private static final Pattern USE = Pattern.compile("RiskKind\\.([A-Z_]{2,})\\b");
    private static final String NOTE = " **This is a note, which stops nothing.**";
    private static final int LINE_LENGTH_MAX = 120;

    @Test
    void thePageHasAHeadingForEachRisk() throws IOException {
        StringBuilder list = new StringBuilder(MARKER);
        for (MatchResult entry :
                ENTRY.matcher(Files.readString(SOURCE)).results().toList()) {
            if (entry.group(1) != null) {
                list.append("\n## ").append(entry.group(1)).append('\n');
            } else {
                RiskKind kind = RiskKind.valueOf(entry.group(2));
                list.append("\n### ").append(kind.id()).append("\n\n");
                list.append(
                        wrapped(kind.consequence() + (kind.isNote() ? NOTE : "") + " **Remedy:** " + kind.remedy()));
            }
        }
        String page = Files.readString(PAGE)
                .replaceFirst("(?s)" + MARKER + ".*?<!-- end -->", Matcher.quoteReplacement(list + "\n<!-- end -->"));
        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).as("run this test with -Dtranscripts.update=true").hasContent(page);
        assertThat(RiskKind.values()).allSatisfy(kind -> assertThat(page).contains("\n### " + kind.id() + "\n"));
    }

    @Test
    void theProductReportsEachRiskAndATestExpectsIt() throws IOException {
        assertThat(kindsNamedBelow("src/main/java"))
                .as("the risks that are reported")
                .contains(RiskKind.values());
        assertThat(kindsNamedBelow("src/test/java"))
                .as("the risks that tests expect")
                .contains(RiskKind.values());
    }

    private static String wrapped(String text) {
        return text.replaceAll("(.{1," + LINE_LENGTH_MAX + "})(?: |$)", "$1\n");
    }

    private static Set<RiskKind> kindsNamedBelow(String folder) throws IOException {
        Set<RiskKind> named = EnumSet.noneOf(RiskKind.class);
        Files.walkFileTree(CHECKOUT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.endsWith("target") || directory.endsWith(".git")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String path = file.toString().replace('\\', '/');
                if (path.endsWith(".java") && path.contains(folder)) {
                    USE.matcher(Files.readString(file))
                            .results()
                            .forEach(use -> named.add(RiskKind.valueOf(use.group(1))));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return named;
    }
}
