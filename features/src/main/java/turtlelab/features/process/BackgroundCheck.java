package turtlelab.features.process;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.base.Waits;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;
import turtlelab.labctl.timeline.TimelineText;

/** A command that runs again and again beside a scenario, and must succeed each time. Thread-safe. */
public final class BackgroundCheck implements AutoCloseable {
    /** A run that hangs checks nothing, so it counts as failed. */
    private static final Duration RUN_TIMEOUT = TestTimeouts.ofSeconds(20);

    private static final Duration INTERVAL = Duration.ofMillis(200);

    private final ShellScript shell;
    private final String lane;
    private final Timeline timeline;
    private final Thread thread;
    private volatile boolean isClosed;
    private Duration lastRunStart = Duration.ZERO;
    private int runs;
    private int failures;
    private Optional<Failure> firstFailure = Optional.empty();
    private boolean hasRecovered;

    /** Consecutive failed runs, with the message of the first. */
    private record Failure(Duration from, Duration to, String message) {}

    /** Starts it; failed runs appear in this lane of the timeline. */
    public BackgroundCheck(ShellScript shell, String lane, Timeline timeline) {
        this.shell = shell;
        this.lane = lane;
        this.timeline = timeline;
        thread = Thread.ofPlatform().daemon().name("background-check").start(this::repeat);
    }

    private void repeat() {
        while (!isClosed) {
            var start = timeline.now();
            try (var run = ProcessGroup.start(shell.command())) {
                var _ = Waits.until(
                        RUN_TIMEOUT, () -> isClosed || run.await(Duration.ZERO).isPresent());
                if (!isClosed) {
                    record(start, run);
                }
            }
            var _ = Waits.until(INTERVAL, () -> isClosed);
        }
    }

    private synchronized void record(Duration start, ProcessGroup run) {
        runs++;
        lastRunStart = start;
        var code = run.await(Duration.ZERO);
        if (code.orElse(-1) == 0) {
            hasRecovered = firstFailure.isPresent();
            return;
        }
        failures++;
        var problem = code.isPresent() ? "exited with " + code.getAsInt() : "was killed at its deadline";
        timeline.add(
                TimelineEvent.Kind.CHECK_FAILED,
                lane,
                TimelineText.shorten(problem + ": " + run.output().strip().replace('\n', ' ')));
        if (!hasRecovered) {
            var message = String.valueOf(run.outputView().failure(problem).getMessage());
            var first = firstFailure.orElse(new Failure(start, start, message));
            firstFailure = Optional.of(new Failure(first.from(), timeline.now(), first.message()));
        }
    }

    /** Waits for a run that began after this time, and fails if any run so far has failed. */
    public void requireSuccess(Duration after) {
        if (!Waits.until(RUN_TIMEOUT.multipliedBy(3), () -> hasVerdict(after))) {
            throw new AssertionError(
                    "the command `%s` does not run, so the invariant was not exercised".formatted(shell.text()));
        }
        requireNoFailure();
    }

    private synchronized boolean hasVerdict(Duration after) {
        return firstFailure.isPresent() || lastRunStart.compareTo(after) > 0;
    }

    private synchronized void requireNoFailure() {
        if (firstFailure.isPresent()) {
            var first = firstFailure.get();
            var text = "the command `%s` failed in %d of %d runs".formatted(shell.text(), failures, runs);
            throw timeline.fail(
                    new Timeline.Violation(first.from(), first.to(), List.of(lane), text),
                    "; the first, at %s, %s".formatted(TimelineText.seconds(first.from()), first.message()));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        Waits.run(() -> thread.join(RUN_TIMEOUT));
    }
}
