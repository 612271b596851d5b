package turtlelab.labctl.check;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import turtlelab.checker.workload.HistoryRecorder;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.event.LabPoller;
import turtlelab.labctl.fault.schedule.FaultScript;
import turtlelab.labctl.fault.schedule.ScriptRunner;
import turtlelab.labctl.lab.LiveLab;

/**
 * The main loop of a recording: it runs the fault script or the user's command, records what happens to the lab, and
 * reports progress.
 */
public final class CheckRun {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration ANOMALY_TIMEOUT = Duration.ofSeconds(30);

    /** The load before the user's command, so that its first step meets working clients. */
    private static final Duration WARM_UP = Duration.ofSeconds(2);

    private final HistoryRecorder recorder;
    private final Clock time;
    private final Consumer<String> output;
    private final long startNanos;
    private Deadline nextReport;

    public CheckRun(HistoryRecorder recorder, Clock time, Consumer<String> output) {
        this.recorder = recorder;
        this.time = time;
        this.output = output;
        startNanos = time.nanos();
        nextReport = Deadline.in(REPORT_INTERVAL, time);
    }

    /** Keeps a begun recording going, and completes it. An interrupt ends the load early. */
    public void run(CheckTarget target, FaultScript script, Options options) throws InterruptedException {
        var lab = target.lab();
        options.outageLimit().ifPresent(recorder.steps()::recordOutageLimit);
        if (lab.isPresent()) {
            var names = target.urls().keySet();
            var steps = new StepFollower(lab.get(), recorder.steps(), output);
            try (var poller = new LabPoller(lab::get, new LabEventRecorder(lab.get(), names, recorder, steps, output));
                    var _ = new MembershipFollower(lab.get(), names, recorder.steps(), steps)) {
                poller.pollProcesses(_ -> true);
                try {
                    loadAndCatchUp(() -> load(lab, script, options), options);
                } finally {
                    poller.pollProcesses(_ -> true);
                }
            }
        } else {
            loadAndCatchUp(() -> load(lab, script, options), options);
        }
        var _ = Thread.interrupted(); // a late Ctrl-C must not cost the verdict
        recorder.end();
        if (recorder.stalledTime().isPositive()) {
            output.accept("This host stalled for %d ms, which no time limit counts."
                    .formatted(recorder.stalledTime().toMillis()));
        }
    }

    private interface Phase {
        void run() throws InterruptedException;
    }

    private void loadAndCatchUp(Phase load, Options options) {
        untilInterrupted(() -> {
            load.run();
            awaitAnomaly(options.isAnomalyPending());
        });
        output.accept("Waiting for all members to catch up.");
        untilInterrupted(recorder::catchUp);
    }

    private void untilInterrupted(Phase phase) {
        try {
            phase.run();
        } catch (InterruptedException _) {
            recorder.aborted("interrupted by the user");
        }
        var _ = Thread.interrupted(); // healing may have left it set
    }

    private void load(Optional<LiveLab> lab, FaultScript script, Options options) throws InterruptedException {
        if (options.command().isPresent()) {
            runCommand(options.command().get(), lab, options.recovery());
        } else if (lab.isPresent()) {
            runScript(lab.get(), script, options);
        } else {
            continueFor(options.length().orElseThrow());
        }
    }

    /** Continues after the command for long enough to see whether writes resume. */
    private void runCommand(UserCommand command, Optional<LiveLab> lab, Duration recovery) throws InterruptedException {
        recorder.startUniqueKeys(command.limit());
        continueFor(WARM_UP);
        output.accept("Running " + command.text());
        recorder.steps().recordCommand(command.text());
        var failure = "was interrupted";
        try {
            failure = command.run(lab, time, this::poll);
        } finally {
            recorder.steps().recordCommandEnd(failure);
        }
        continueFor(recovery.plusSeconds(1));
    }

    /** Runs a script, and continues after healing for long enough to see whether writes resume. */
    private void runScript(LiveLab lab, FaultScript script, Options options) throws InterruptedException {
        var end = Deadline.in(options.length().orElse(ScriptRunner.UNLIMITED), time);
        if (!script.steps().isEmpty()) {
            try {
                new ScriptRunner(lab, this::poll).run(script, options.force(), end);
            } catch (LabException e) { // the history so far is still worth checking
                output.accept("The script was aborted: " + e.getMessage());
                recorder.aborted(String.valueOf(e.getMessage()));
                return;
            }
            continueFor(options.recovery().plusSeconds(1));
        }
        if (options.length().isPresent()) {
            continueFor(end.left());
        }
    }

    /**
     * The options for running a script.
     *
     * @param length empty to run it to its end
     * @param force whether its faults may cause quorum loss
     * @param isAnomalyPending whether a requested anomaly has yet to be injected
     * @param command runs in place of a script
     */
    public record Options(
            Optional<Duration> length,
            Duration recovery,
            boolean force,
            BooleanSupplier isAnomalyPending,
            Optional<UserCommand> command,
            Optional<Duration> outageLimit) {}

    /** A short run on a slow machine may have had no request that the anomaly applies to. */
    private void awaitAnomaly(BooleanSupplier isPending) throws InterruptedException {
        if (isPending.getAsBoolean()) {
            output.accept("Continuing until the anomaly has been injected.");
        }
        for (var end = Deadline.in(ANOMALY_TIMEOUT, time); isPending.getAsBoolean(); time.pause(POLL_INTERVAL)) {
            if (end.isOver()) {
                recorder.aborted("the anomaly was never injected: choose a --workload that it applies to");
                return;
            }
            poll();
        }
    }

    private void continueFor(Duration length) throws InterruptedException {
        for (var end = Deadline.in(length, time); !end.isOver(); time.pause(POLL_INTERVAL)) {
            poll();
        }
    }

    private void poll() {
        long operations = recorder.operations();
        if (nextReport.isOver()) {
            nextReport = Deadline.in(REPORT_INTERVAL, time);
            output.accept(String.format(
                    Locale.ROOT,
                    "%6.1f s  %d operations so far",
                    time.since(startNanos).toMillis() / 1e3,
                    operations));
        }
    }
}
