package turtlelab.checker.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.client.GrpcCheckClient;
import turtlelab.checker.history.HistoryWriter;
import turtlelab.checker.workload.HistoryRecorder;
import turtlelab.checker.workload.RecordingPlan;
import turtlelab.checker.workload.Workload;
import turtlelab.common.base.Clock;
import turtlelab.common.client.ClientConfig;

/**
 * A benchmark of throughput with and without recording, in alternate seconds; watches run in both.
 */
final class RecordingCost {
    private static final int SECONDS = 40;

    private RecordingCost() {}

    /** Takes a folder for the history, and the members' URLs. */
    public static void main(String[] args) throws Exception {
        var members = Stream.of(args)
                .skip(1)
                .<CheckClient>map(
                        it -> new GrpcCheckClient(it, ClientConfig.of(List.of(it), Duration.ofSeconds(5)), "cost/"))
                .toList();
        var writes = new AtomicBoolean(true);
        var counts = new long[2];
        try (var history = new HistoryWriter(Path.of(args[0], "cost.jsonl"));
                var recorder = new HistoryRecorder(
                        members,
                        line -> {
                            if (writes.get()) {
                                history.accept(line);
                            }
                        },
                        Clock.SYSTEM,
                        new SplittableRandom(1))) {
            recorder.begin(new RecordingPlan(
                    new RecordingPlan.Origin("", true, Instant.EPOCH, 1, "", ""),
                    Workload.defaults(),
                    2,
                    Duration.ZERO,
                    Duration.ZERO));
            Clock.SYSTEM.pause(Duration.ofSeconds(SECONDS)); // JIT warm-up
            for (int second = 0; second < SECONDS; second++) {
                writes.set(second % 2 == 0);
                long before = recorder.operations();
                Clock.SYSTEM.pause(Duration.ofSeconds(1));
                counts[second % 2] += recorder.operations() - before;
            }
        }
        System.out.printf(
                "recording: %d operations a second with a history, %d without%n",
                2 * counts[0] / SECONDS, 2 * counts[1] / SECONDS);
    }
}
