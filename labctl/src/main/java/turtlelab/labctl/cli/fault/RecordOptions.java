package turtlelab.labctl.cli.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.checker.client.Anomaly;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.HistoryWriter;
import turtlelab.checker.workload.HistoryRecorder;
import turtlelab.checker.workload.RecordingPlan;
import turtlelab.checker.workload.Workload;
import turtlelab.common.host.UserShell;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.check.CheckRun;
import turtlelab.labctl.check.CheckTarget;
import turtlelab.labctl.check.UserCommand;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.fault.schedule.FaultScript;
import turtlelab.labctl.lab.LabctlVersion;
import turtlelab.labctl.provider.ClientVariables;

/** The recording options of {@code labctl check}, and the code that runs the recording. */
final class RecordOptions {

    private static final int MAX_CLIENTS = 64;
    private static final Duration COMMAND_TIMEOUT = Duration.ofHours(1);

    @Mixin
    private final ScriptOptions scripting = new ScriptOptions();

    @Option(
            names = "--faults",
            paramLabel = "SCRIPT",
            description =
                    "A script of faults: a file, `random`, or another name from `labctl" + " fault list --scripts`.")
    private String faults = "";

    @Option(
            names = "--run",
            paramLabel = "COMMAND",
            description = "Run the workload around this shell command, with the lab's variables set, and report"
                    + " what its steps have cost. It may take as long as --for (default: 1h).")
    private @Nullable String command;

    @Option(
            names = "--max-outage",
            paramLabel = "DURATION",
            description = "Give the verdict `broken` if no write is acknowledged for longer than this.")
    private @Nullable String maxOutage;

    @Option(
            names = "--workload",
            split = ",",
            paramLabel = "NAME",
            description = "Some of ${COMPLETION-CANDIDATES} (default: the first six).")
    private List<Workload> workloads = List.of();

    @Option(
            names = "--allow-destructive",
            description = "With --endpoints, allow the workloads compaction, defragmentation, old-txn and rewrite."
                    + " They drop the history of all keys, block members, and corrupt some etcd releases.")
    private boolean allowDestructive;

    @Option(names = "--clients", paramLabel = "N", description = "Concurrent clients per member (default: 2).")
    private int clients = 2;

    @Option(
            names = "--inject-anomaly",
            paramLabel = "NAME",
            description = "Inject an anomaly on the client side, to see how a violation is reported:"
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
            description = "Key prefix, which must be unused (default: a new one under turtle-check/).")
    private String prefix = "turtle-check/" + Long.toHexString(new SplittableRandom().nextLong());

    @Option(
            names = "--recovery",
            paramLabel = "DURATION",
            description = "How soon after healing writes must resume (default: two election timeouts;"
                    + " eight without pre-vote).")
    private @Nullable String recovery;

    /**
     * Writes a complete history to a new file. An interrupt ends the load early.
     *
     * @param args those of labctl
     */
    void record(LabOptions lab, Path file, List<String> args) throws IOException, InterruptedException {
        var outageLimit = Optional.ofNullable(maxOutage).map(RecordOptions::parseOutageLimit);
        var target = target(lab);
        var userCommand =
                Optional.ofNullable(command).map(it -> UserCommand.of(it, commandLimit(), target, lab.session()));

        var script = faults.isEmpty() ? FaultScript.NONE : scripting.script(faults, lab);
        var err = lab.session().streams().err();
        target.missingMembers(ClientVariables.login(lab.session().environment()))
                .ifPresent(err::println);
        var plan = plan(target, origin(target, script, args), script, err::println);
        var time = lab.session().context().time();
        var isAnomalyPending = new AtomicBoolean(anomaly != null);
        try (var history = new HistoryWriter(file);
                var recorder = new HistoryRecorder(
                        connect(target, lab, () -> isAnomalyPending.set(false)),
                        history,
                        time,
                        new SplittableRandom())) {
            err.printf("%s Recording with seed %d.%n", plan.origin().title(), scripting.seed());
            if (plan.workloads().contains(Workload.COMPACTION)
                    || plan.workloads().contains(Workload.REWRITE)) {
                err.println("This run compacts the store, which deletes the old revisions of all keys.");
            }
            recorder.begin(plan);
            var options = new CheckRun.Options(
                    scripting.length(faults),
                    plan.recovery(),
                    scripting.force(),
                    isAnomalyPending::get,
                    userCommand,
                    outageLimit);
            new CheckRun(recorder, time, err::println).run(target, script, options);
        } catch (HistoryRecorder.StartException e) {
            Files.delete(file);
            throw new LabException(LabException.Kind.REFUSED, String.valueOf(e.getMessage()), e);
        }
    }

    private Duration commandLimit() {
        return scripting.givenLength().orElse(COMMAND_TIMEOUT);
    }

    private static Duration parseOutageLimit(String text) {
        var limit = OptionValues.duration("--max-outage", text);
        if (limit.toMillis() < 500) {
            throw OptionValues.invalid(
                    "--max-outage %s: use 500ms or more, since a shorter wait is no outage".formatted(text));
        }
        return limit;
    }

    /** An anomaly is injected into the first member's client. */
    private List<CheckClient> connect(CheckTarget target, LabOptions lab, Runnable onInjection) {
        var login = ClientVariables.login(lab.session().environment());
        var members = new ArrayList<>(target.connect(prefix.endsWith("/") ? prefix : prefix + "/", login));
        if (anomaly != null) {
            members.set(0, anomaly.injectInto(members.getFirst(), onInjection));
        }
        return members;
    }

    private CheckTarget target(LabOptions lab) throws InterruptedException {
        if (!endpoints.isEmpty() && !faults.isEmpty()) {
            throw OptionValues.invalid(
                    "--faults needs a lab: with --endpoints, break the cluster yourself while it is checked");
        }
        if (command != null && (command.isBlank() || !faults.isEmpty())) {
            throw OptionValues.invalid(
                    "--run needs a command, and excludes --faults: the command may run `labctl fault`");
        }
        if (prefix.matches("/*")) {
            throw OptionValues.invalid("--prefix: use a name that nobody else uses, such as my-check/");
        }
        if (endpoints.isEmpty()) {
            lab.existing().faultDaemon().requireFullSpeed("a check would prove nothing");
        }
        return endpoints.isEmpty()
                ? CheckTarget.of(lab.existing())
                : CheckTarget.at(
                        endpoints.stream().map(OptionValues::url).toList(),
                        ClientVariables.files(lab.session().environment()).read());
    }

    private RecordingPlan.Origin origin(CheckTarget target, FaultScript script, List<String> args) {
        var title = "%s; faults: %s%s."
                .formatted(
                        target.title(), script.name(), anomaly == null ? "" : HistoryLine.Begin.ANOMALY_MARK + anomaly);
        var words = new ArrayList<>(List.of("labctl"));
        words.addAll(args);
        if (args.stream().noneMatch(it -> it.matches("--seed(=.*)?"))) {
            words.add("--seed=" + scripting.seed());
        }
        return new RecordingPlan.Origin(
                title,
                target.lab().isEmpty(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                scripting.seed(),
                UserShell.current().join(words),
                "labctl " + LabctlVersion.get());
    }

    private RecordingPlan plan(
            CheckTarget target, RecordingPlan.Origin origin, FaultScript script, Consumer<String> notice) {
        if (clients < 1 || clients > MAX_CLIENTS) {
            throw OptionValues.invalid("--clients %d: use 1 to %d".formatted(clients, MAX_CLIENTS));
        }
        var wanted = Workload.expand(workloads.isEmpty() ? script.workloads() : workloads);
        return new RecordingPlan(
                origin,
                origin.external() && !allowDestructive ? harmless(wanted, notice) : wanted,
                clients,
                command == null ? scripting.length(faults).orElse(script.length()) : commandLimit(),
                recovery == null ? target.recovery() : OptionValues.duration("--recovery", recovery));
    }

    private Set<Workload> harmless(Set<Workload> wanted, Consumer<String> notice) {
        var named = workloads.stream().filter(Workload::isDestructive).findFirst();
        if (named.isPresent()) {
            throw OptionValues.invalid(
                    "--workload %s can damage a cluster: add --allow-destructive to run it".formatted(named.get()));
        }
        var skipped = wanted.stream().filter(Workload::isDestructive).toList();
        if (!skipped.isEmpty()) {
            notice.accept("Skipping the workloads %s, which need --allow-destructive.".formatted(skipped));
        }
        var rest = EnumSet.copyOf(wanted);
        skipped.forEach(rest::remove);
        return rest;
    }
}
