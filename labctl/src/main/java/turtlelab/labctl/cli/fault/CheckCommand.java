package turtlelab.labctl.cli.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import turtlelab.checker.check.Checker;
import turtlelab.checker.check.UncheckableHistoryException;
import turtlelab.checker.history.HistoryFile;
import turtlelab.checker.report.HtmlReport;
import turtlelab.checker.report.JsonReport;
import turtlelab.checker.report.TextReport;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.common.base.Json;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl check}. */
@Command(
        name = "check",
        header = "Run a workload and check linearizability and other guarantees.",
        description = "Writes the history, and an HTML report beside it."
                + " Exits with 0 if all guarantees were kept, 7 if one was violated,"
                + " 8 if the result is inconclusive (nothing proved)."
                + " The workloads compaction and rewrite, which `all` includes,"
                + " delete the old revisions of all keys.",
        footer = {
            "%nExamples:",
            "  labctl check --for 60s --faults random",
            "  labctl check --for 60s --workload all",
            "  labctl check --run ./runbook.sh --max-outage 5s",
            "  labctl check --for 5s --inject-anomaly stale-read",
            "  labctl check --endpoints http://127.0.0.1:2379",
            "  labctl check monday.jsonl"
        })
public final class CheckCommand implements Callable<Integer> {

    private static final Set<String> OFFLINE_OPTIONS = Set.of("--html", "--json");

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final RecordOptions recording = new RecordOptions();

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Check this history instead of recording one.")
    private @Nullable Path recorded;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "The history file to write (default: check-DATE-TIME.jsonl).")
    private @Nullable Path history;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "The HTML report to write (default: beside a new history).")
    private @Nullable Path html;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        try {
            return recorded == null ? recordAndCheck() : checkRecorded(recorded);
        } catch (HistoryFile.CorruptException e) {
            throw OptionValues.invalid(String.valueOf(e.getMessage()));
        } catch (FileAlreadyExistsException e) {
            throw OptionValues.invalid(e.getFile() + " already exists: name another file with --history");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int recordAndCheck() throws IOException, InterruptedException {
        var file = history != null
                ? history
                : Path.of("check-%tF-%<tH%<tM%<tS.jsonl".formatted(LocalDateTime.now(ZoneId.systemDefault())));
        var err = options.session().streams().err();
        try (var _ = CtrlCHandler.interruptsThisThread(
                () -> err.println("labctl: interrupted; healing, then checking the history"))) {
            recording.record(
                    options,
                    resolve(file),
                    Objects.requireNonNull(spec)
                            .root()
                            .commandLine()
                            .getParseResult()
                            .originalArgs());
            return check(
                    file,
                    Optional.of(
                            html != null ? html : Path.of(file.toString().replaceFirst("\\.jsonl$", "") + ".html")));
        }
    }

    private int checkRecorded(Path file) throws IOException {
        for (var option :
                Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions()) {
            if (!OFFLINE_OPTIONS.contains(option.longestName())) {
                throw OptionValues.invalid("%s is for a new recording: to write one into %s, use --history"
                        .formatted(option.longestName(), file));
            }
        }
        return check(file, Optional.ofNullable(html));
    }

    private int check(Path file, Optional<Path> report) throws IOException {
        var streams = options.session().streams();
        if (report.map(this::resolve).equals(Optional.of(resolve(file)))) {
            throw OptionValues.invalid("--html %s would overwrite the history: name another file".formatted(file));
        }
        streams.err()
                .println("Checking "
                        + file
                        + report.map(it -> "; the HTML report is " + it).orElse(""));
        var verdict = verdict(file);
        if (json) {
            streams.out().println(Json.pretty(JsonReport.of(verdict).put("history", file.toString())));
        } else {
            TextReport.of(verdict, options.session().terminal().width()).forEach(streams.out()::println);
        }
        if (report.isPresent()) {
            Files.writeString(resolve(report.get()), HtmlReport.of(verdict));
        }
        return switch (verdict.validity()) {
            case KEPT -> ExitCodes.OK;
            case BROKEN -> ExitCodes.CHECK_FAILED;
            case UNPROVED, UNTRIED -> ExitCodes.INCONCLUSIVE;
        };
    }

    private CheckVerdict verdict(Path file) throws IOException {
        try {
            return Checker.check(new HistoryFile(resolve(file)));
        } catch (UncheckableHistoryException e) {
            throw OptionValues.invalid("%s:%d: %s".formatted(file, e.line(), e.getMessage()));
        }
    }

    private Path resolve(Path file) {
        return options.session().folder().resolve(file).normalize();
    }
}
