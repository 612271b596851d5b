package turtlelab.features.summary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** The test results of one build, from the reports of all modules. */
public final class BuildSummary {
    private static final String UNIT_REPORTS = "surefire-reports";
    private static final String INTEGRATION_REPORTS = "failsafe-reports";

    /** Reports are in {@code MODULE/SUBMODULE/target/FOLDER}. */
    private static final int REPORT_DEPTH = 5;

    private final Tier unit = new Tier("unit tests");
    private final Tier integration = new Tier("integration tests");
    private final Map<String, Integer> skipReasons = new TreeMap<>();

    private static final class Tier {
        final String name;
        int passed;
        int failed;
        int skipped;

        Tier(String name) {
            this.name = name;
        }

        String line() {
            return "== %s: %d passed, %d failed, %d skipped".formatted(name, passed, failed, skipped);
        }
    }

    private BuildSummary() {}

    /** Arguments: the project's folder, the build's start, and the index of Serenity's report. */
    public static void main(String[] args) throws IOException {
        var start = Instant.parse(args[1]);
        var summary = read(Path.of(args[0]), start);
        summary.lines().forEach(System.out::println);
        var report = Path.of(args[2]);
        if (Files.exists(report) && isSince(start, report)) {
            System.out.println("== report of the scenarios: " + report);
        }
        summary.requirePassedTest();
    }

    /** Reads the reports that were written since the build's start. */
    static BuildSummary read(Path project, Instant start) throws IOException {
        var summary = new BuildSummary();
        try (var files = Files.walk(project, REPORT_DEPTH)) {
            for (var file : files.filter(BuildSummary::isReport).toList()) {
                if (isSince(start, file)) {
                    summary.add(file);
                }
            }
        }
        return summary;
    }

    private static boolean isReport(Path file) {
        return file.getFileName().toString().matches("TEST-.*\\.xml")
                && (file.getParent().endsWith(UNIT_REPORTS) || file.getParent().endsWith(INTEGRATION_REPORTS));
    }

    private static boolean isSince(Instant start, Path file) throws IOException {
        return !Files.getLastModifiedTime(file).toInstant().isBefore(start);
    }

    private void add(Path report) throws IOException {
        var tier = report.getParent().endsWith(UNIT_REPORTS) ? unit : integration;
        try {
            var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
            var tests = parser.parse(report.toFile()).getElementsByTagName("testcase");
            for (int i = 0; i < tests.getLength(); i++) {
                add(tier, (Element) tests.item(i));
            }
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read " + report, e);
        }
    }

    private void add(Tier tier, Element test) {
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
            var reason = reason(skip);
            if (!reason.contains("cucumber.filter.")) { // Cucumber skips what was not selected
                tier.skipped++;
                skipReasons.merge(reason, 1, Integer::sum);
            }
        } else if (has(test, "failure") || has(test, "error")) {
            tier.failed++;
        } else {
            tier.passed++;
        }
    }

    private static boolean has(Element test, String child) {
        return test.getElementsByTagName(child).getLength() > 0;
    }

    /** A condition gives a message, and an assumption a stack trace. */
    private static String reason(Element skip) {
        var text = skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
        var line = text.strip().lines().findFirst().orElse("no reason given");
        return line.replaceFirst("(?i)^([\\w.]+Exception: |Assumption failed: |skipped: )+", "");
    }

    /** {@code .ci/run} and {@code .ci/full} recognize the lines with "Skipped". */
    List<String> lines() {
        var lines = new ArrayList<>(List.of(unit.line(), integration.line()));
        skipReasons.forEach((reason, count) -> lines.add("== Skipped: %s (%d)".formatted(reason, count)));
        return lines;
    }

    /** Maven accepts a selection that matches no test. */
    void requirePassedTest() {
        if (unit.passed + integration.passed == 0 && skipReasons.isEmpty()) {
            throw new IllegalStateException("no test passed: check the selected names and tags");
        }
    }
}
