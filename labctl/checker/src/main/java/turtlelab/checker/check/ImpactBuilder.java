package turtlelab.checker.check;

import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.RunImpact;

/** A builder of the figures by which an operator judges a procedure. */
final class ImpactBuilder {
    /** A write that waits this long, while no other is acknowledged, shows an outage even if it then succeeds. */
    private static final long SLOW_WRITE = TimeUnit.MILLISECONDS.toNanos(500);

    private final HostStalls stalls;
    private final StepIndex steps;
    private final ToleranceTracker tolerance;
    private final TimeSlots acknowledged = new TimeSlots();
    private final TimeSlots waiting = new TimeSlots();
    private Optional<RunImpact.Command> command = Optional.empty();
    private long outageLimit;
    private long loadEnd = Long.MAX_VALUE;

    ImpactBuilder(HostStalls stalls, StepIndex steps, ToleranceTracker tolerance) {
        this.stalls = stalls;
        this.steps = steps;
        this.tolerance = tolerance;
    }

    void accept(HistoryLine line) {
        steps.accept(line);
        tolerance.accept(line);
        switch (line) {
            case HistoryLine.CommandBegun it ->
                command = Optional.of(new RunImpact.Command(it.command(), it.at(), it.at(), "has not ended"));
            case HistoryLine.CommandEnded end ->
                command = command.map(it -> new RunImpact.Command(it.text(), it.from(), end.at(), end.failure()));
            case HistoryLine.OutageLimit it -> outageLimit = it.limit();
            case HistoryLine.LoadEnded it -> loadEnd = it.at();
            case HistoryLine.Operation it when !it.request().writes().isEmpty() -> countWrite(it);
            default -> {}
        }
    }

    private void countWrite(HistoryLine.Operation write) {
        if (!write.reply().served()) {
            waiting.mark(write.until());
            return;
        }
        acknowledged.mark(write.until());
        if (write.until() - write.at() >= SLOW_WRITE) {
            waiting.mark((write.at() + write.until()) / 2);
        }
    }

    RunImpact build(long length, Optional<RunImpact.Loss> loss) {
        return new RunImpact(
                command,
                loss,
                findLongestOutage(length),
                outageLimit,
                tolerance.findLowest(Math.min(length, loadEnd), steps));
    }

    /** The time before the first write is that of the clients' own start, and after the load few writes are tried. */
    private Optional<RunImpact.Outage> findLongestOutage(long length) {
        return acknowledged.gaps("", length).stream()
                .filter(it -> (it.from() > 0 || it.to() > length) && it.from() < loadEnd - TimeSlots.SLOT_NANOS)
                .filter(it -> waiting.anyIn(it.from(), it.to() - 1))
                .max(Comparator.comparingLong(it -> stalls.runningTime(it.from(), it.to())))
                .map(it -> new RunImpact.Outage(
                        it.from(), stalls.runningTime(it.from(), it.to()), steps.findCauses(it.from(), it.from())));
    }
}
