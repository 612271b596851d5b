package turtlelab.checker.workload;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.UniqueKeys;

/** A writer of {@link UniqueKeys} at a steady pace, which reads all of them back at the end. Thread-safe. */
final class UniqueKeyWriter {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(50);
    private static final int MAX_KEYS = 200_000;
    private static final int READ_ATTEMPTS = 3;

    private final HistorySink sink;
    private final AtomicLong count = new AtomicLong();

    UniqueKeyWriter(HistorySink sink) {
        this.sink = sink;
    }

    /** Starts a client for each member, which is slower in a run that may be long. */
    void start(List<CheckClient> members, Duration length, WorkloadThreads threads) {
        var interval = Collections.max(
                List.of(MIN_INTERVAL, length.multipliedBy(members.size()).dividedBy(MAX_KEYS)));
        for (var member : members) {
            var client = new RecordingClient(member, sink, new SplittableRandom(0));
            threads.start("unique-keys", () -> {
                client.send(OpRequest.put(UniqueKeys.keyOf(count.getAndIncrement()), client.newValue(), 0));
                client.pause(interval);
            });
        }
    }

    /** Reads the keys at this member, for as long as it answers. */
    void readBack(CheckClient member) throws InterruptedException {
        var client = new RecordingClient(member, sink, new SplittableRandom(0));
        for (var group : UniqueKeys.listGroups(count.get())) {
            int attempts = 1;
            while (!client.send(OpRequest.get(group)).succeeded()) {
                if (++attempts > READ_ATTEMPTS) {
                    return;
                }
            }
        }
    }
}
