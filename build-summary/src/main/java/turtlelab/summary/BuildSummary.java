package turtlelab.summary;

import static java.util.Comparator.comparingDouble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.summary.TestReport.Outcome;

/**
 * The summary of one build's tests, in all modules. It also fails a build that ran less than it was asked to, which
 * Maven accepts in silence.
 */
public final class BuildSummary {
    private static final int SLOWEST_COUNT = 10;

    /** What the build was asked to run: {@code test.scope} in the root POM. */
    enum Scope {
        /** The unit tests and the core features. */
        CORE,
        /** Every test that is not tagged as long. */
        ALL,
        /** What {@link #ALL} has and {@link #CORE} lacks. */
        REST,
        /** Tests chosen by name or by tag. */
        SELECTED
    }

    private final List<TestReport> reports;

    BuildSummary(List<TestReport> reports) {
        this.reports = reports;
    }

    /** The arguments are given in the root POM. */
    public static void main(String[] args) throws IOException {
        var arguments = BuildArguments.parse(args);
        if (!arguments.isInLastTestedModule()) {
            return;
        }
        var start = Instant.parse(arguments.get("start"));
        var scope = Scope.valueOf(arguments.get("scope"));
        var summary = new BuildSummary(TestReport.readAll(arguments.modules(), start));
        if (scope != Scope.SELECTED) {
            summary.slowestLines().forEach(System.out::println);
        }
        summary.resultLines().forEach(System.out::println);
        leftOutLines(scope).forEach(System.out::println);
        var report = Path.of(arguments.get("report"));
        if (Files.exists(report) && TestReport.isSince(start, report)) {
            System.out.println("== report of the scenarios: " + report);
        }
        summary.requireAnyTest();
        summary.requireNamed(TestName.parseList(arguments.get("names")));
        if (scope != Scope.SELECTED) {
            var longTags = Set.copyOf(List.of(arguments.get("long").split(",", -1)));
            summary.requireClasses(ExpectedTests.find(arguments.modules(), scope, longTags));
        }
    }

    List<String> slowestLines() {
        var lines = new ArrayList<>(List.of("== the slowest test classes:"));
        reports.stream()
                .sorted(comparingDouble(TestReport::seconds).reversed())
                .limit(SLOWEST_COUNT)
                .forEach(it -> lines.add("%7d s  %s".formatted(Math.round(it.seconds()), it.className())));
        return lines;
    }

    /** {@code .ci/run} and {@code .ci/full} recognize the lines with "Skipped". */
    List<String> resultLines() {
        var unit = new ArrayList<TestReport.Case>();
        var integration = new ArrayList<TestReport.Case>();
        var skipReasons = new TreeMap<String, Integer>();
        for (var report : reports) {
            (report.isUnit() ? unit : integration).addAll(report.cases());
            for (var test : report.cases()) {
                if (test.outcome() == Outcome.SKIPPED) {
                    skipReasons.merge(test.skipReason(), 1, Integer::sum);
                }
            }
        }
        var lines = new ArrayList<>(List.of(tierLine("unit tests", unit), tierLine("integration tests", integration)));
        skipReasons.forEach((reason, count) -> lines.add("== Skipped: %s (%d)".formatted(reason, count)));
        return lines;
    }

    private static String tierLine(String tier, List<TestReport.Case> cases) {
        return "== %s: %d passed, %d failed, %d skipped"
                .formatted(
                        tier,
                        count(cases, Outcome.PASSED),
                        count(cases, Outcome.FAILED),
                        count(cases, Outcome.SKIPPED));
    }

    private static long count(List<TestReport.Case> cases, Outcome outcome) {
        return cases.stream().filter(it -> it.outcome() == outcome).count();
    }

    static List<String> leftOutLines(Scope scope) {
        var longSuites = "== left out: the long suites. Run them with .ci/full";
        return switch (scope) {
            case CORE ->
                List.of(
                        "== left out: all integration tests and scenarios except the features health, member add and"
                                + " failure. Run them with ./mvnw verify -Pall",
                        longSuites);
            case REST ->
                List.of("== left out: the unit tests and the core features. Run them with ./mvnw verify", longSuites);
            case ALL -> List.of(longSuites);
            case SELECTED -> List.of();
        };
    }

    void requireAnyTest() {
        if (reports.stream().allMatch(it -> it.cases().isEmpty())) {
            throw new IllegalStateException("no test ran: check the selected names and tags");
        }
    }

    /** A name that exists can still select nothing, because a tag excludes its tests. */
    void requireNamed(List<TestName> names) {
        for (var name : names) {
            if (reports.stream().noneMatch(it -> it.hasTest(name))) {
                throw new IllegalStateException(
                        "no test of " + name + " ran: check its tags against -Dgroups and test.long in pom.xml");
            }
        }
    }

    void requireClasses(List<String> expected) {
        var missing = new ArrayList<>(expected);
        for (var report : reports) {
            if (!report.cases().isEmpty()) {
                missing.remove(report.className());
            }
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException("these test classes did not run: " + String.join(", ", missing)
                    + ". A name must end in Test or IT, and a module with an IT needs Failsafe in its POM");
        }
    }
}
