package turtlelab.checker.workload;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import turtlelab.checker.history.HistoryLine;

/** A recorder of what is done to a cluster besides faults, while a history is recorded. Thread-safe. */
public final class StepRecorder {
    private final HistorySink sink;
    private final AtomicInteger steps = new AtomicInteger();
    private volatile Optional<List<String>> voters = Optional.empty();

    StepRecorder(HistorySink sink) {
        this.sink = sink;
    }

    /** Records that labctl has begun an operation, and returns its number. */
    public int recordBegin(String words) {
        int step = steps.incrementAndGet();
        sink.write(new HistoryLine.StepBegun(step, sink.now(), words));
        return step;
    }

    public void recordEnd(int step) {
        sink.write(new HistoryLine.StepEnded(step, sink.now()));
    }

    /** Records a change that labctl has not made, and that had not happened this long ago. */
    public void recordObservation(Duration within, String words) {
        long now = sink.now();
        sink.write(new HistoryLine.Observation(Math.max(0, now - within.toNanos()), now, words));
    }

    public void recordPause(String member, boolean isPaused) {
        sink.write(new HistoryLine.PauseState(member, sink.now(), isPaused));
    }

    public void recordVoters(List<String> all, List<String> absent) {
        voters = Optional.of(all);
        sink.write(new HistoryLine.Membership(sink.now(), all, absent));
    }

    public void recordCommand(String command) {
        sink.write(new HistoryLine.CommandBegun(sink.now(), command));
    }

    /** Records the end of the user's command; the failure is empty if it has succeeded. */
    public void recordCommandEnd(String failure) {
        sink.write(new HistoryLine.CommandEnded(sink.now(), failure));
    }

    public void recordOutageLimit(Duration limit) {
        sink.write(new HistoryLine.OutageLimit(sink.now(), limit.toNanos()));
    }

    /** Whether the member is known to be no voter any more. */
    boolean hasLeft(String member) {
        return voters.filter(it -> !it.contains(member)).isPresent();
    }
}
