package turtlelab.features.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cucumber.core.plugin.SerenityReporterParallel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import net.thucydides.core.reports.html.HtmlAggregateStoryReporter;
import org.apache.commons.text.StringEscapeUtils;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.Json;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;

/** The folder of a run's Serenity report, JUnit XML and logs. */
record ReportFolder(Path path) {
    static final String HTML = "index.html";
    static final String JUNIT = "junit.xml";
    static final String FEATURE = "program.feature";

    private static final String MARKER = ".labctl-report";
    private static final String BELOW_TITLE = "<div id=\"contenttop\">";
    private static final String ABOVE_STEPS = "<div id=\"tablecontents\">";

    /** Stands for what was tested, which is not known when Serenity reads its settings. */
    private static final String TESTED = "\uF7FF";

    /** Must precede the first use of Serenity, which reads its settings once. */
    void configureSerenity() {
        Map.of(
                        "serenity.outputDirectory",
                        outcomes().toString(),
                        "output.formats",
                        "json",
                        "serenity.project.name",
                        "labctl test: " + TESTED,
                        "serenity.logging",
                        "NONE",
                        "serenity.take.screenshots",
                        "DISABLED",
                        // Else it would parse every feature file that it finds.
                        "serenity.requirements.dir",
                        path.resolve("requirements").toString())
                .forEach(System::setProperty);
    }

    /**
     * Replaces an earlier report, whose results Serenity would merge with the new ones.
     *
     * @param inputs files that the run needs, which stay if the earlier report has them
     * @throws LabException if the folder has other contents
     */
    void prepare(Set<Path> inputs) throws IOException {
        var kept = new HashMap<Path, byte[]>();
        for (var input : inputs) {
            if (input.startsWith(path) && Files.isRegularFile(input)) {
                kept.put(input, Files.readAllBytes(input));
            }
        }
        clear();
        for (var input : kept.entrySet()) {
            Files.createDirectories(input.getKey().resolveSibling(""));
            Files.write(input.getKey(), input.getValue());
        }
    }

    private void clear() throws IOException {
        if (Files.exists(path.resolve(MARKER))) {
            for (var entry : entries(path, "")) {
                FileTree.remove(entry);
            }
        } else if (Files.exists(path)
                && !(Files.isDirectory(path) && entries(path, "").isEmpty())) {
            throw LabException.invalid(path + " exists, and is not an earlier report: name another with --report");
        }
        try {
            Files.createFile(Files.createDirectories(path).resolve(MARKER));
            Files.writeString(path.resolve(".gitignore"), "*\n");
        } catch (IOException e) {
            throw LabException.invalid("cannot write the report to %s (%s): name another folder with --report"
                    .formatted(path, IoErrors.describe(e)));
        }
    }

    private static List<Path> entries(Path folder, String suffix) throws IOException {
        try (var entries = Files.list(folder)) {
            return entries.filter(it -> it.toString().endsWith(suffix)).toList();
        }
    }

    /** Serenity's input. */
    private Path outcomes() {
        return path.resolve("outcomes");
    }

    Path evidence() {
        return path.resolve("failures");
    }

    List<String> cucumberOptions() {
        return List.of(
                "--plugin", SerenityReporterParallel.class.getName(), "--plugin", "junit:" + path.resolve(JUNIT));
    }

    void renderHtml(String tested) throws IOException {
        for (var file : entries(outcomes(), ".json")) {
            var outcome = (ObjectNode) Json.read(Files.readString(file));
            StepDurations.correct(outcome);
            ExampleRows.correct(outcome);
            ReportEscaper.mask(outcome);
            Files.writeString(file, Json.write(outcome));
        }
        var reporter = new HtmlAggregateStoryReporter("labctl test");
        reporter.setOutputDirectory(path.toFile());
        reporter.setSourceDirectory(outcomes().toFile());
        reporter.setGenerateTestOutcomeReports();
        reporter.generateReportsForTestResultsFrom(outcomes().toFile());
        for (var page : entries(path, ".html")) {
            var text = ReportEscaper.unmask(new String(Files.readAllBytes(page), UTF_8));
            Files.writeString(page, ofThisRun(text, StringEscapeUtils.escapeHtml4(tested)));
        }
    }

    /** Puts the review and the other failures at the top of the first page, and timelines on the failures' pages. */
    void addResults(Review review, List<FailurePanel> failures, long seed) throws IOException {
        if (failures.isEmpty() && review.lines().isEmpty()) {
            return;
        }
        var pages = new HashMap<String, Path>();
        for (var page : entries(path, ".html")) {
            var text = Files.readString(page);
            var details = new StringBuilder();
            for (var failure : failures) {
                if (text.contains("Scenario " + failure.id()) && text.contains(ABOVE_STEPS)) {
                    pages.put(failure.result().location(), page);
                    details.append(failure.details(path, seed));
                }
            }
            if (!details.isEmpty()) {
                insert(page, ABOVE_STEPS, details.toString());
            }
        }
        var html = new StringBuilder();
        if (!review.lines().isEmpty()) {
            html.append(new ReviewPanel(review)
                    .html(pages, Optional.of(path.resolve(FEATURE)).filter(Files::exists)));
        }
        for (var failure : failures) {
            if (!review.explains(failure.result())) {
                html.append(failure.summary(
                        Optional.ofNullable(pages.get(failure.result().location())), seed));
            }
        }
        insert(path.resolve(HTML), BELOW_TITLE, html.toString());
    }

    private static void insert(Path page, String before, String html) throws IOException {
        Files.writeString(page, Files.readString(page).replaceFirst(before, Matcher.quoteReplacement(html + before)));
    }

    /** Serenity assumes a browser, and takes its version from the name of our jar. */
    private static String ofThisRun(String page, String tested) {
        return page.replace(TESTED, tested)
                .replace("Serenity BDD version test<", "Serenity BDD<")
                .replaceFirst(
                        ">Default Driver</td>\\s*<td>firefox<",
                        Matcher.quoteReplacement(">Tested</td><td>" + tested + "<"));
    }

    /** Deletes Serenity's data, whose XML would make a CI server count each scenario twice. */
    void deleteOutcomes() throws IOException {
        FileTree.remove(outcomes());
        for (var file : entries(path, "")) {
            if (String.valueOf(file.getFileName()).matches("SERENITY-JUNIT-.*|\\p{XDigit}+\\.json")) {
                Files.delete(file);
            }
        }
    }
}
