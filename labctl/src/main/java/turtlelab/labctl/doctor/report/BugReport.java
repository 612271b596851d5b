package turtlelab.labctl.doctor.report;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import turtlelab.labctl.debug.SecretRedactor;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

/**
 * A collector of everything that a bug report needs, without secrets. Its sections are collected
 * concurrently under one deadline; one that fails says so and leaves the others complete.
 */
public record BugReport(Path labFile, LabFolder state, Map<String, String> environment, String labctlVersion) {

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);
    private static final String HEADER = """
            Turtle Lab report
            Keys, passwords, tokens and debug records are removed. Paths and addresses are not.
            """;

    /**
     * The report's text.
     *
     * @param lab opens the lab; if it throws, the report has the error and the lab's files
     */
    public String collect(Supplier<LiveLab> lab, Duration timeout) throws InterruptedException {
        var sections = sections(lab);
        collectAll(sections, timeout);
        var redactor = new SecretRedactor();
        sections.stream()
                .flatMap(section -> section.parts().stream())
                .filter(ReportSection.Part::isSettings)
                .forEach(part -> redactor.learn(part.text()));
        return sections.stream().map(it -> render(it, redactor)).collect(Collectors.joining("", HEADER, ""));
    }

    private List<ReportSection> sections(Supplier<LiveLab> lab) {
        var host = new HostSections(environment);
        var files = new FileSections(labFile, state);
        var sections = new ArrayList<>(List.of(host.system(labctlVersion)));
        var logs = new ArrayList<>(List.of(files.startLogs(), files.faultDaemon(), files.serverLogs()));
        try {
            var opened = new LabSections(lab.get(), environment);
            sections.addAll(List.of(opened.summary(), opened.findings()));
            logs.addAll(0, opened.nodes());
        } catch (RuntimeException e) {
            sections.add(new ReportSection("Lab", it -> it.add("failed: " + ReportSection.describe(e))));
            logs.addFirst(files.nodeLogs());
        }
        sections.addAll(host.programs());
        sections.addAll(List.of(files.vagrant(), host.network(), host.variables(), files.configuration()));
        sections.addAll(logs);
        return sections;
    }

    /** Does not close the executor: that would wait for a step that ignores its interrupt. */
    private static void collectAll(List<ReportSection> sections, Duration timeout) throws InterruptedException {
        var threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("report-", 0).factory());
        try {
            var steps =
                    sections.stream().map(it -> Executors.callable(it::collect)).toList();
            var results = threads.invokeAll(steps, timeout.toMillis(), TimeUnit.MILLISECONDS);
            for (int i = 0; i < sections.size(); i++) {
                if (results.get(i).isCancelled()) {
                    sections.get(i).add("(incomplete after %d s)".formatted(timeout.toSeconds()));
                }
            }
        } finally {
            threads.shutdownNow();
        }
        // An interrupted step kills its program first.
        threads.awaitTermination(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String render(ReportSection section, SecretRedactor redactor) {
        var body = section.parts().stream()
                .map(part -> redactor.redact(part.text()).stripTrailing())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n"));
        return "\n== %s ==\n%s\n".formatted(section.title(), body.isEmpty() ? "none" : body);
    }
}
