package io.nemcon.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.architecture.TrackedFiles.Content;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks the pages of the manual: the tests, classes, pages and headings that they name exist, and their examples are
 * tested.
 */
class DocsIT {

    private static final Path README = Path.of("README.md");
    private static final Path DOCS = Path.of("docs");
    private static final Path MODELS = Path.of("tm", "testing", "simulation", "model", "README.md");

    private static final Pattern NAMED_TEST =
            Pattern.compile("`([A-Z]\\w*[a-z](?:Test|IT|Conformance))(?:[.#](\\w+))?`");
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern FIGURE = Pattern.compile("\\d[\\d,.]*\\d");
    /** A ratio of throughputs at which Nemcon is slower, which is in italics. */
    private static final Pattern LOSS = Pattern.compile("\\*0\\.\\d\\d\\*");

    private static final Pattern METHOD = Pattern.compile("^    void (\\w+)\\(");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
    private static final Pattern NAMED_PAGE = Pattern.compile("(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");
    private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\"></a>");
    private static final Pattern CLASS_AND_METHOD = Pattern.compile("`([A-Z][a-z]\\w*)\\.\\w+`");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w*)(?:\\.\\w+)?`");

    private static TrackedFiles project = new TrackedFiles(Path.of(""), List.of());
    private static List<Content> files = List.of();
    private static List<Content> pages = List.of();

    /** The names of all classes with a file of their own, and {@code Class.method} of every test method. */
    private static final Set<String> CODE = new HashSet<>();

    @BeforeAll
    static void readTheTrackedFiles() throws Exception {
        project = TrackedFiles.ofThisProject();
        files = project.contents();
        pages = files.stream()
                .filter(file -> file.path().toString().endsWith(".md"))
                .toList();
        for (Content file : files) {
            if (file.path().toString().endsWith(".java")) {
                String name = file.path().getFileName().toString().replace(".java", "");
                CODE.add(name);
                if (name.endsWith("Test") || name.endsWith("IT") || name.endsWith("Conformance")) {
                    found(METHOD, file.lines()).forEach(method -> CODE.add(name + "." + method.group(1)));
                }
            }
        }
        assertThat(CODE).as("classes and test methods").hasSizeGreaterThan(1_000);
    }

    private static Stream<MatchResult> found(Pattern pattern, List<String> lines) {
        return lines.stream().flatMap(line -> pattern.matcher(line).results());
    }

    private static Content page(Path path) {
        return pages.stream()
                .filter(page -> page.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void everyTestThatAPageNamesExists() {
        List<String> named = pages.stream()
                .flatMap(page -> found(NAMED_TEST, page.lines()))
                .map(test -> test.group(2) == null ? test.group(1) : test.group(1) + "." + test.group(2))
                .toList();

        assertThat(named).hasSizeGreaterThan(5).allMatch(CODE::contains, "is a class or a test method");
    }

    private static String text(Path page) {
        return String.join("\n", page(page).lines());
    }

    private static String section(Path page, String heading) {
        String text = text(page);
        int begin = text.indexOf("\n## " + heading + "\n");
        assertThat(begin).as("%s has the heading %s", page, heading).isNotNegative();
        int end = text.indexOf("\n## ", begin + 1);
        return text.substring(begin, end < 0 ? text.length() : end);
    }

    @Test
    void everyExampleInJavaIsCodeThatIsTested() {
        StringBuilder sources = new StringBuilder();
        for (Content file : files) {
            if (file.path().toString().endsWith(".java")) {
                sources.append(squeezed(String.join("\n", file.lines())));
            }
        }
        Stream<String> manual = pages.stream()
                .filter(page -> page.path().startsWith(DOCS))
                .filter(page -> !page.path().endsWith("tutorial.md")) // NewcomerIT runs that page itself
                .map(page -> text(page.path()));
        // LibrariesIT runs README's other program
        List<String> examples = Stream.concat(manual, Stream.of(section(README, "In an application")))
                .flatMap(text -> JAVA.matcher(text).results())
                .map(block -> squeezed(block.group(1)))
                .toList();

        assertThat(examples)
                .hasSizeGreaterThan(15)
                .allSatisfy(example ->
                        assertThat(sources.indexOf(example)).as(example).isNotNegative());
    }

    private static String squeezed(String code) {
        return code.replaceAll("\\s+", "");
    }

    @Test
    void theFiguresOfTheReadmeAreThoseOfThePerformancePage() {
        String costs = section(README, "What it costs");
        String measured = text(DOCS.resolve("reference/performance.md"));

        assertThat(FIGURE.matcher(costs).results().map(MatchResult::group))
                .hasSizeGreaterThan(8)
                .allSatisfy(figure -> assertThat(measured).contains(figure));
    }

    @Test
    void readmeHasRowsOfThePerformanceSummaryIncludingTheWorstLoss() {
        String page = text(DOCS.resolve("reference/performance.md"));
        List<String> measured = ratios(page.substring(0, page.indexOf("<!-- end of summary -->")));
        String worstLoss = found(LOSS, measured)
                .map(MatchResult::group)
                .min(Comparator.naturalOrder())
                .orElseThrow();

        assertThat(ratios(section(README, "What it costs")))
                .isSubsetOf(measured)
                .anyMatch(row -> row.contains(worstLoss));
    }

    /** The rows of a table of ratios, without padding and spreads. */
    private static List<String> ratios(String text) {
        return text.lines()
                .filter(line -> line.startsWith("|") && FIGURE.matcher(line).find())
                .map(row -> row.replaceAll(" \\([\\d.]+-[\\d.]+\\)", "").replaceAll(" +", " "))
                .toList();
    }

    @Test
    void everyLinkLeadsSomewhere() {
        List<String> dead = new ArrayList<>();
        for (Content page : pages) {
            for (MatchResult link : found(LINK, page.lines()).toList()) {
                Path target = link.group(1).isEmpty()
                        ? page.path()
                        : page.path().resolveSibling(link.group(1)).normalize();
                boolean exists = Files.exists(project.root().resolve(target));
                if (!exists || link.group(2) != null && !anchors(page(target)).contains(link.group(2))) {
                    dead.add(page.path() + " links to " + target + "#" + link.group(2));
                }
            }
        }

        assertThat(dead).isEmpty();
    }

    @Test
    void indexLinksToEveryPage() {
        Path index = DOCS.resolve("README.md");

        assertThat(pages)
                .filteredOn(page -> page.path().startsWith(DOCS) && !page.path().equals(index))
                .extracting(page -> "](" + DOCS.relativize(page.path()) + ")")
                .hasSizeGreaterThan(30)
                .allMatch(text(index)::contains);
    }

    @Test
    void everyPageThatTheCodeNamesExists() {
        List<MatchResult> named = files.stream()
                .filter(file -> !pages.contains(file))
                .flatMap(file -> found(NAMED_PAGE, file.lines()))
                .toList();

        assertThat(named).hasSizeGreaterThan(20).allSatisfy(name -> {
            Path page = Path.of(name.group(1));
            assertThat(project.root().resolve(page)).exists();
            if (name.group(2) != null) {
                assertThat(anchors(page(page))).contains(name.group(2));
            }
        });
    }

    /** The headings of a page, as links name them, and the anchors that keep older links working. */
    private static Set<String> anchors(Content page) {
        Stream<String> headings = page.lines().stream()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w\\- ]", "")
                        .replace(' ', '-'));
        return Stream.concat(headings, found(ANCHOR, page.lines()).map(anchor -> anchor.group(1)))
                .collect(Collectors.toSet());
    }

    @Test
    void everyClassThatTheArchitectureNamesExists() {
        Set<String> missing = found(
                        CLASS, page(DOCS.resolve("internals/architecture.md")).lines())
                .map(type -> type.group(1))
                .filter(type -> !CODE.contains(type))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(missing).isEmpty();
    }

    @Test
    void everyClassThatDoesAStepOfTheModelsExists() {
        Set<String> missing = found(CLASS_AND_METHOD, page(MODELS).lines())
                .map(step -> step.group(1))
                .filter(type -> !CODE.contains(type))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(missing).isEmpty();
    }
}
