package turtlelab.labctl.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.common.base.Clock;
import turtlelab.common.tls.Tls;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.bench.workload.BenchConnections;
import turtlelab.labctl.bench.workload.BenchTargets;
import turtlelab.labctl.bench.workload.GrpcLoadLoop;
import turtlelab.labctl.bench.workload.UnaryLoad;
import turtlelab.labctl.client.NodeClient;

/** A benchmark of the event latency of {@code labctl view}, and its cost in cluster throughput. */
final class ViewCost {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration ROUND = Duration.ofSeconds(2);
    private static final int ROUNDS = 32;
    private static final int WRITES = 40;

    private ViewCost() {}

    /** Takes the view's process ID, the URL of its events, and the members' URLs. */
    public static void main(String[] args) throws Exception {
        var urls = List.of(args).subList(2, args.length);
        var keys = new LinkedBlockingQueue<Long>(1);
        var events = URI.create(args[1]).toURL().openStream();
        var lines = new BufferedReader(new InputStreamReader(events, UTF_8)).lines();
        Thread.startVirtualThread(
                () -> lines.filter(ViewCost::isChangeOfKey).forEach(_ -> keys.add(System.nanoTime())));
        measureLatency(urls.getFirst(), keys);
        try (var connections = BenchConnections.open(new BenchTargets(urls, Tls.NONE), urls.size())) {
            measureThroughput(args[0], connections);
        }
    }

    /** The events of the Raft logs name the key too, once for each node. */
    private static boolean isChangeOfKey(String event) {
        return event.contains("\"type\":\"key\"") && event.contains("\"key\":\"late\"");
    }

    private static void measureLatency(String url, BlockingQueue<Long> keys) throws InterruptedException {
        var node = new NodeClient(url, TIMEOUT);
        var late = new long[WRITES];
        for (int i = 0; i < WRITES; i++) {
            Clock.SYSTEM.pause(Duration.ofMillis(150));
            var _ = node.put("late", "v" + i).toOptional().orElseThrow();
            long answered = System.nanoTime();
            long told = Objects.requireNonNull(keys.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            late[i] = Duration.ofNanos(told - answered).toMillis();
        }
        Arrays.sort(late);
        System.out.printf("view: a write is told after %d ms, at worst %d%n", late[WRITES / 2], late[WRITES - 1]);
    }

    /** The view is paused in half of the rounds (on, off, off, on), so that a trend cancels out. */
    private static void measureThroughput(String pid, BenchConnections connections) throws InterruptedException {
        var _ = puts(connections, Duration.ofSeconds(45)); // JIT warm-up
        var sums = new double[2];
        for (int turn = 0; turn < ROUNDS; turn++) {
            int stands = (turn + 1) / 2 % 2;
            signal(stands == 1 ? "-STOP" : "-CONT", pid);
            sums[stands] += puts(connections, ROUND);
        }
        signal("-CONT", pid);
        System.out.printf(
                "view: %.0f puts a second with it, %.0f without%n", 2 * sums[0] / ROUNDS, 2 * sums[1] / ROUNDS);
    }

    private static double puts(BenchConnections connections, Duration length) throws InterruptedException {
        var count = new AtomicLong();
        var _ = new GrpcLoadLoop(UnaryLoad.Put.of(64), connections, TIMEOUT)
                .run(GrpcLoadLoop.Bound.of(length), _ -> count.incrementAndGet());
        return (double) count.get() / length.toSeconds();
    }

    private static void signal(String signal, String pid) {
        var _ = new LocalShell(TIMEOUT).expect(ShellCommand.of("sh", "-c", "kill " + signal + " " + pid));
    }
}
