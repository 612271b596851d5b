package turtlelab.checker.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.client.WatchSpec;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.WatchReply;

/** A recorder of one watch stream, which writes one line for each of its watches at the end. */
final class ShortWatchRecorder implements CheckClient.WatchListener {

    private static final int MAX_EVENTS_PER_WATCH = 200;
    private static final Duration SLOW_READ = Duration.ofMillis(10);

    private final HistorySink sink;
    private final WatchSpec spec;
    private final Map<Integer, List<WatchReply>> replies = new TreeMap<>();
    private final long startedAt;
    private final long slowUntil;
    private int events;
    private int canceled;

    /** Reads slowly for the first part of the stream's time. */
    ShortWatchRecorder(HistorySink sink, WatchSpec spec, Duration slowFor) {
        this.sink = sink;
        this.spec = spec;
        this.startedAt = sink.now();
        this.slowUntil = startedAt + slowFor.toNanos();
    }

    void record(CheckClient member) throws InterruptedException {
        member.watch(spec, this);
        long until = sink.now();
        for (var ofWatch : replies.values()) {
            sink.write(new HistoryLine.Watch(member.name(), startedAt, until, spec.key(), spec.revision(), ofWatch));
        }
    }

    @Override
    public boolean accept(int watch, WatchReply reply) throws InterruptedException {
        long now = sink.now();
        replies.computeIfAbsent(watch, _ -> new ArrayList<>()).add(reply.receivedAt(now));
        events += Math.max(1, reply.changes().size());
        canceled += reply.compacted() > 0 ? 1 : 0;
        if (now < slowUntil) {
            sink.pause(SLOW_READ);
        }
        int watches = spec.mode().watches();
        return events < MAX_EVENTS_PER_WATCH * watches && canceled < watches;
    }
}
