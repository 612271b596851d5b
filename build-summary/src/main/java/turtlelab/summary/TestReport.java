package turtlelab.summary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * The XML report that Surefire or Failsafe wrote for one test class.
 *
 * @param className the top-level class, also in the report of a nested one
 */
record TestReport(String className, boolean isUnit, double seconds, List<Case> cases) {
    private static final String UNIT_REPORTS = "target/surefire-reports";
    private static final String INTEGRATION_REPORTS = "target/failsafe-reports";

    enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    record Case(String name, Outcome outcome, String skipReason) {}

    /** Reads the reports that were written since the build's start. */
    static List<TestReport> readAll(List<Path> modules, Instant start) throws IOException {
        var reports = new ArrayList<TestReport>();
        for (var module : modules) {
            reports.addAll(readFolder(module.resolve(UNIT_REPORTS), start));
            reports.addAll(readFolder(module.resolve(INTEGRATION_REPORTS), start));
        }
        return reports;
    }

    static boolean isSince(Instant start, Path file) throws IOException {
        return !Files.getLastModifiedTime(file).toInstant().isBefore(start);
    }

    boolean hasTest(TestName name) {
        return name.matchesClass(className) && cases.stream().anyMatch(it -> name.matchesMethod(it.name()));
    }

    private static List<TestReport> readFolder(Path folder, Instant start) throws IOException {
        var reports = new ArrayList<TestReport>();
        if (!Files.isDirectory(folder)) {
            return reports;
        }
        try (var files = Files.newDirectoryStream(folder, "TEST-*.xml")) {
            for (var file : files) {
                if (isSince(start, file)) {
                    reports.add(read(file));
                }
            }
        }
        return reports;
    }

    private static TestReport read(Path file) throws IOException {
        Element suite;
        try {
            var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
            suite = parser.parse(file.toFile()).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read " + file, e);
        }
        var cases = new ArrayList<Case>();
        var elements = suite.getElementsByTagName("testcase");
        for (int i = 0; i < elements.getLength(); i++) {
            var test = readCase((Element) elements.item(i));
            if (!test.skipReason().contains("cucumber.filter.")) { // Cucumber skips what was not selected
                cases.add(test);
            }
        }
        var className = file.getFileName().toString().replaceAll("^TEST-|(\\$.*)?\\.xml$", "");
        double seconds = Double.parseDouble(suite.getAttribute("time"));
        return new TestReport(className, file.getParent().endsWith(UNIT_REPORTS), seconds, cases);
    }

    private static Case readCase(Element test) {
        var name = test.getAttribute("name");
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
            return new Case(name, Outcome.SKIPPED, reason(skip));
        }
        return new Case(name, has(test, "failure") || has(test, "error") ? Outcome.FAILED : Outcome.PASSED, "");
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
}
