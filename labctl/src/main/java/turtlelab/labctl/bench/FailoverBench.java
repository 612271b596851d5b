package turtlelab.labctl.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.bench.workload.BenchConnections;
import turtlelab.labctl.bench.workload.BenchTargets;
import turtlelab.labctl.bench.workload.GrpcLoadLoop;
import turtlelab.labctl.bench.workload.UnaryLoad;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.provider.StartOptions;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A benchmark of the write outage after kill -9 of the leader. Eight clients write to the two
 * surviving nodes; each call times out after 300 ms and is retried.
 */
record FailoverBench(BenchLab lab) {

    private static final int CLIENTS = 8;
    private static final Duration LENGTH = Duration.ofSeconds(8);
    private static final Duration KILL_DELAY = Duration.ofSeconds(1);
    private static final Duration CALL_TIMEOUT = Duration.ofMillis(300);
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    /** The longest gap between two acknowledgements, in milliseconds. */
    double gapMillis() throws InterruptedException {
        var leader = lab.leader();

        var all = lab.targets();
        var survivors = new ArrayList<>(all.urls());
        survivors.remove(lab.live().urls(leader).client());
        var acknowledged = new ConcurrentLinkedQueue<Long>();
        try (var connections = BenchConnections.open(new BenchTargets(survivors, all.tls()), CLIENTS)) {
            var loop = new GrpcLoadLoop(UnaryLoad.Put.of(CLIENTS), connections, CALL_TIMEOUT);
            var killer = Thread.ofVirtual().name("killer").start(() -> killAfterDelay(leader));
            long end = System.nanoTime() + LENGTH.toNanos();
            loop.run(GrpcLoadLoop.Bound.of(LENGTH), acknowledged::add);
            killer.join();
            acknowledged.add(end);
        }
        new LabProvider(lab.live(), ProgressReporter.silent(), Duration.ofMinutes(1))
                .start(List.of(leader), StartOptions.UNCOMPARED);
        for (var node : lab.live().spec().nodes()) {
            new LabProvider(lab.live(), ProgressReporter.silent(), RECOVERY_TIMEOUT)
                    .node(node)
                    .awaitHealthy();
        }
        return longestGap(acknowledged.stream().sorted().toList()) / 1e6;
    }

    private void killAfterDelay(NodeSpec leader) {
        try {
            lab.live().time().pause(KILL_DELAY);
            LabProvider.of(lab.live()).node(leader).kill();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static long longestGap(List<Long> times) {
        long longest = 0;
        for (int i = 1; i < times.size(); i++) {
            longest = Math.max(longest, times.get(i) - times.get(i - 1));
        }
        return longest;
    }
}
