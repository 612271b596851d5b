package turtlelab.labctl.fault.schedule;

import java.time.Duration;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A runner for fault scripts. Its clock pauses while a fault is injected or healed, so that a slow
 * node start does not make consecutive faults overlap.
 */
public final class ScriptRunner {

    /** Longer than any script. */
    public static final Duration UNLIMITED = Duration.ofDays(365);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final LiveLab lab;
    private final FaultInjector faultInjector;
    private final FaultStore store;
    private final Runnable onPoll;

    /**
     * Creates a runner that calls the hook many times a second; an exception from it aborts the
     * run.
     */
    public ScriptRunner(LiveLab lab, Runnable onPoll) {
        this.lab = lab;
        this.faultInjector = new FaultInjector(lab, ProgressReporter.silent());
        this.store = new FaultStore(lab.faultDaemon());
        this.onPoll = onPoll;
    }

    /** Runs until the script's end or the deadline, and always heals the script's faults. */
    public void run(FaultScript script, boolean force, Deadline end) throws InterruptedException {
        try {
            var now = Duration.ZERO;
            for (var step : script.steps()) {
                waitFor(step.at().minus(now), end);
                now = step.at();
                if (!end.isOver()) {
                    execute(step, force);
                }
            }
            waitFor(script.length().minus(now), end);
        } finally {
            boolean interrupted = Thread.interrupted();
            faultInjector.healOwn();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void waitFor(Duration length, Deadline end) throws InterruptedException {
        for (var left = length; left.isPositive() && !end.isOver(); ) {
            long from = lab.time().nanos();
            onPoll.run();
            lab.time().pause(POLL_INTERVAL);
            left = left.minus(lab.time().since(from));
            if (store.hasExpired()) {
                faultInjector.healExpired();
            }
        }
    }

    private void execute(FaultScript.Step step, boolean force) throws InterruptedException {
        try {
            if (step.spec().isPresent()) {
                faultInjector.add(step.spec().get(), force);
            } else {
                faultInjector.healOwn();
            }
        } catch (LabException e) {
            throw FaultScript.at(step.location(), e);
        }
    }
}
