package turtlelab.labctl.script;

import java.time.Duration;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.Progress;

/**
 * A runner for fault scripts. Its clock pauses while a fault is injected or healed, so that a slow node start does not make consecutive faults overlap.
 */
public final class Player {

    /** Longer than any script. */
    public static final Duration WHOLE = Duration.ofDays(365);

    private static final Duration GLANCE = Duration.ofMillis(20);

    private final LiveLab lab;
    private final Faults faults;
    private final Book book;
    private final Runnable meanwhile;

    /**
 * Creates a runner that calls the hook many times a second; an exception from it aborts the run.
 */
    public Player(LiveLab lab, Runnable meanwhile) {
        this.lab = lab;
        this.faults = new Faults(lab, Progress.silent());
        this.book = new Book(lab.lodge());
        this.meanwhile = meanwhile;
    }

    /**
 * Runs until the script's end or the deadline, and always heals the script's faults.
 */
    public void play(Script script, boolean force, Deadline end) throws InterruptedException {
        try {
            var now = Duration.ZERO;
            for (var step : script.steps()) {
                pass(step.at().minus(now), end);
                now = step.at();
                if (!end.isOver()) {
                    take(step, force);
                }
            }
            pass(script.length().minus(now), end);
        } finally {
            boolean interrupted = Thread.interrupted();
            faults.healOwn();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void pass(Duration length, Deadline end) throws InterruptedException {
        for (var left = length; left.isPositive() && !end.isOver(); ) {
            long from = lab.time().nanos();
            meanwhile.run();
            lab.time().pause(GLANCE);
            left = left.minus(lab.time().since(from));
            if (book.hasOverdue()) {
                faults.healOverdue();
            }
        }
    }

    private void take(Script.Step step, boolean force) throws InterruptedException {
        try {
            if (step.wish().isPresent()) {
                faults.add(step.wish().get(), force);
            } else {
                faults.healOwn();
            }
        } catch (LabFailure e) {
            throw Script.at(step.place(), e);
        }
    }
}
