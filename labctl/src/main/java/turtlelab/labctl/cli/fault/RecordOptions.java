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
import turtlelab.drivers.exec.LabFailure;
import turtlelab.judge.history.HistoryWriter;
import turtlelab.judge.load.Plan;
import turtlelab.judge.load.Recording;
import turtlelab.judge.load.Workload;
import turtlelab.judge.member.Sin;
import turtlelab.labctl.check.Subject;
import turtlelab.labctl.check.Trial;
import turtlelab.labctl.cli.open.ClientVariables;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.script.Script;

/**
 * The recording options of {@code labctl check}, and the code that runs the recording.
 */
final class RecordOptions {

    /**
 * A long run is rate-limited to this many operations, which can be checked in labctl's heap.
 */
    private static final double MOST_OPERATIONS = 1e6;

    private static final int MOST_CLIENTS = 64;

    @Mixin private final ScriptOptions how = new ScriptOptions();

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
                    "Inject an anomaly on the client side, to see how a violation is reported: ${COMPLETION-CANDIDATES}.")
    private @Nullable Sin sin;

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
                    "How soon after healing writes must resume (default: two election timeouts; eight without pre-vote).")
    private @Nullable String recovery;

    /** Writes a complete history to a new file. An interrupt ends the load early. */
    void record(LabOptions lab, Path file) throws IOException, InterruptedException {
        var subject = subject(lab);
        subject.lab().ifPresent(it -> it.lodge().requireFullSpeed("a check would prove nothing"));
        var script = faults.isEmpty() ? Script.NONE : how.script(faults, lab);
        var plan = plan(subject, script);
        var err = lab.session().streams().err();
        var time = lab.session().surroundings().time();
        try (var history = new HistoryWriter(file);
                var recording =
                        new Recording(
                                subject.connect(
                                        prefix.endsWith("/") ? prefix : prefix + "/",
                                        Optional.ofNullable(sin)),
                                history,
                                time,
                                new SplittableRandom())) {
            err.println(plan.title() + " Recording.");
            recording.begin(plan);
            var trial = new Trial(recording, time, err::println);
            try {
                if (subject.lab().isPresent()) {
                    trial.play(
                            subject.lab().get(),
                            script,
                            new Trial.Terms(how.length(faults), plan.recovery(), how.force()));
                } else {
                    trial.goOnFor(how.length(faults).orElseThrow());
                }
            } catch (InterruptedException _) {
                recording.brokenOff("interrupted by the user");
            }
            var _ = Thread.interrupted(); // healing may have left it set
            err.println("Waiting for all members to catch up.");
            recording.end();
        } catch (Recording.CannotBegin e) {
            Files.delete(file);
            throw new LabFailure(LabFailure.Kind.REFUSED, String.valueOf(e.getMessage()), e);
        }
    }

    private Subject subject(LabOptions lab) {
        if (!endpoints.isEmpty() && !faults.isEmpty()) {
            throw Given.wrong(
                    "--faults needs a lab: with --endpoints, break the cluster yourself while it is"
                            + " checked");
        }
        if (prefix.matches("/*")) {
            throw Given.wrong("--prefix: use a name that nobody else uses, such as my-check/");
        }
        return endpoints.isEmpty()
                ? Subject.of(lab.raised())
                : Subject.at(
                        endpoints.stream().map(Given::url).toList(),
                        ClientVariables.files(lab.session().environment()).read());
    }

    private Plan plan(Subject subject, Script script) {
        if (clients < 1 || clients > MOST_CLIENTS) {
            throw Given.wrong("--clients %d: use 1 to %d".formatted(clients, MOST_CLIENTS));
        }
        var title =
                "%s; faults: %s%s."
                        .formatted(
                                subject.title(),
                                script.name(),
                                sin == null
                                        ? ""
                                        : "; anomaly injected on the client side: " + sin);
        var wanted = workloads.isEmpty() ? script.workloads() : Set.copyOf(workloads);
        return new Plan(
                title,
                wanted.isEmpty() ? Workload.usual() : wanted,
                clients,
                MOST_OPERATIONS / (how.length(faults).orElse(script.length()).toSeconds() + 10.0),
                recovery == null ? subject.recovery() : Given.duration("--recovery", recovery));
    }
}
