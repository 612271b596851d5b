package turtlelab.labctl.cli.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.checker.client.Anomaly;
import turtlelab.checker.history.HistoryWriter;
import turtlelab.checker.workload.HistoryRecorder;
import turtlelab.checker.workload.RecordingPlan;
import turtlelab.checker.workload.Workload;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.check.CheckRun;
import turtlelab.labctl.check.CheckTarget;
import turtlelab.labctl.cli.support.ClientVariables;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.fault.schedule.FaultScript;

/** The recording options of {@code labctl check}, and the code that runs the recording. */
final class RecordOptions {

    /**
     * A long run is rate-limited to this many operations, which can be checked in labctl's heap.
     */
    private static final double MAX_OPERATIONS = 1e6;

    private static final int MAX_CLIENTS = 64;

    @Mixin private final ScriptOptions scripting = new ScriptOptions();

    @Option(
            names = "--faults",
            paramLabel = "SCRIPT",
            description =
                    "A script of faults: a file, `random`, or another of `labctl fault list"
                            + " --scripts`.")
    private String faults = "";

    @Option(
            names = "--workload",
            split = ",",
            paramLabel = "NAME",
            description = "Some of ${COMPLETION-CANDIDATES} (default: all but the last two).")
    private List<Workload> workloads = List.of();

    @Option(
            names = "--clients",
            paramLabel = "N",
            description = "Concurrent clients per member (default: 2).")
    private int clients = 2;

    @Option(
            names = "--inject-anomaly",
            paramLabel = "NAME",
            description =
                    "Inject an anomaly on the client side, to see how a violation is reported:"
                            + " ${COMPLETION-CANDIDATES}.")
    private @Nullable Anomaly anomaly;

    @Option(
            names = "--endpoints",
            split = ",",
            paramLabel = "URL",
            description = "Check the cluster with these members instead of the lab.")
    private List<String> endpoints = List.of();

    @Option(
            names = "--prefix",
            paramLabel = "KEY",
            description =
                    "Key prefix, which must be unused (default: a new one under turtle-check/).")
    private String prefix = "turtle-check/" + Long.toHexString(new SplittableRandom().nextLong());

    @Option(
            names = "--recovery",
            paramLabel = "DURATION",
            description =
                    "How soon after healing writes must resume (default: two election timeouts;"
                            + " eight without pre-vote).")
    private @Nullable String recovery;

    /** Writes a complete history to a new file. An interrupt ends the load early. */
    void record(LabOptions lab, Path file) throws IOException, InterruptedException {
        var target = target(lab);
        target.lab()
                .ifPresent(it -> it.faultDaemon().requireFullSpeed("a check would prove nothing"));
        var script = faults.isEmpty() ? FaultScript.NONE : scripting.script(faults, lab);
        var plan = plan(target, script);
        var err = lab.session().streams().err();
        var time = lab.session().context().time();
        try (var history = new HistoryWriter(file);
                var recorder =
                        new HistoryRecorder(
                                target.connect(
                                        prefix.endsWith("/") ? prefix : prefix + "/",
                                        Optional.ofNullable(anomaly),
                                        ClientVariables.login(lab.session().environment())),
                                history,
                                time,
                                new SplittableRandom())) {
            err.println(plan.title() + " Recording.");
            recorder.begin(plan);
            var run = new CheckRun(recorder, time, err::println);
            try {
                if (target.lab().isPresent()) {
                    run.runScript(
                            target.lab().get(),
                            script,
                            new CheckRun.Options(
                                    scripting.length(faults), plan.recovery(), scripting.force()));
                } else {
                    run.continueFor(scripting.length(faults).orElseThrow());
                }
            } catch (InterruptedException _) {
                recorder.aborted("interrupted by the user");
            }
            var _ = Thread.interrupted(); // healing may have left it set
            err.println("Waiting for all members to catch up.");
            recorder.end();
        } catch (HistoryRecorder.StartException e) {
            Files.delete(file);
            throw new LabException(LabException.Kind.REFUSED, String.valueOf(e.getMessage()), e);
        }
    }

    private CheckTarget target(LabOptions lab) {
        if (!endpoints.isEmpty() && !faults.isEmpty()) {
            throw OptionValues.invalid(
                    "--faults needs a lab: with --endpoints, break the cluster yourself while it is"
                            + " checked");
        }
        if (prefix.matches("/*")) {
            throw OptionValues.invalid(
                    "--prefix: use a name that nobody else uses, such as my-check/");
        }
        return endpoints.isEmpty()
                ? CheckTarget.of(lab.existing())
                : CheckTarget.at(
                        endpoints.stream().map(OptionValues::url).toList(),
                        ClientVariables.files(lab.session().environment()).read());
    }

    private RecordingPlan plan(CheckTarget target, FaultScript script) {
        if (clients < 1 || clients > MAX_CLIENTS) {
            throw OptionValues.invalid("--clients %d: use 1 to %d".formatted(clients, MAX_CLIENTS));
        }
        var title =
                "%s; faults: %s%s."
                        .formatted(
                                target.title(),
                                script.name(),
                                anomaly == null
                                        ? ""
                                        : "; anomaly injected on the client side: " + anomaly);
        var wanted = workloads.isEmpty() ? script.workloads() : Set.copyOf(workloads);
        return new RecordingPlan(
                title,
                wanted.isEmpty() ? Workload.defaults() : wanted,
                clients,
                MAX_OPERATIONS
                        / (scripting.length(faults).orElse(script.length()).toSeconds() + 10.0),
                recovery == null
                        ? target.recovery()
                        : OptionValues.duration("--recovery", recovery));
    }
}
