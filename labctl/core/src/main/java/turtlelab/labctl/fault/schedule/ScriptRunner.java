package turtlelab.labctl.fault.schedule;

import java.time.Duration;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A runner for fault scripts. Its clock pauses while a fault is injected or healed, so that a slow
 * node start does not make consecutive faults overlap. A script with {@code clock: real} keeps its times instead.
 */
public final class ScriptRunner {

    /** Longer than any script. */
    public static final Duration UNLIMITED = Duration.ofDays(365);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Clock time;
    private final ScriptTarget target;
    private final Runnable onPoll;

    /**
     * Creates a runner that calls the hook many times a second; an exception from it aborts the
     * run.
     */
    public ScriptRunner(LiveLab lab, Runnable onPoll) {
        this(
                lab.time(),
                new LabTarget(new FaultInjector(lab, ProgressReporter.silent()), new FaultStore(lab.faultDaemon())),
                onPoll);
    }

    /** The same for another target than a lab. */
    public ScriptRunner(Clock time, ScriptTarget target, Runnable onPoll) {
        this.time = time;
        this.target = target;
        this.onPoll = onPoll;
    }

    /** Runs until the script's end or the deadline, and always heals the script's faults. */
    public void run(FaultScript script, boolean force, Deadline end) throws InterruptedException {
        try {
            long start = time.nanos();
            var now = Duration.ZERO;
            for (var step : script.steps()) {
                waitFor(step.at().minus(now), script, end);
                if (!end.isOver()) {
                    execute(step, force);
                }
                now = script.hasRealClock() ? time.since(start) : step.at();
            }
            waitFor(script.length().minus(now), script, end);
        } finally {
            boolean interrupted = Thread.interrupted();
            target.healOwn();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void waitFor(Duration length, FaultScript script, Deadline end) throws InterruptedException {
        for (var left = length; left.isPositive() && !end.isOver(); ) {
            long from = time.nanos();
            onPoll.run();
            time.pause(POLL_INTERVAL);
            var waited = time.since(from);
            target.healExpired();
            left = left.minus(script.hasRealClock() ? time.since(from) : waited);
        }
    }

    private void execute(FaultScript.Step step, boolean force) throws InterruptedException {
        try {
            if (step.spec().isPresent()) {
                target.inject(step.spec().get(), force);
            } else {
                target.healOwn();
            }
        } catch (LabException e) {
            throw FaultScript.at(step.location(), e);
        }
    }

    private record LabTarget(FaultInjector injector, FaultStore store) implements ScriptTarget {
        @Override
        public void inject(FaultSpec spec, boolean force) throws InterruptedException {
            injector.add(spec, force);
        }

        @Override
        public void healExpired() throws InterruptedException {
            if (store.hasExpired()) {
                injector.healExpired();
            }
        }

        @Override
        public void healOwn() throws InterruptedException {
            injector.healOwn();
        }
    }
}
