package turtlelab.labctl.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import turtlelab.common.base.Clock;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.LiveLab;

/**
 * An availability probe that writes ten times a second without waiting for earlier writes, and
 * records which writes any of the given nodes acknowledged within half a second.
 */
final class WriteProbe implements AutoCloseable {

    static final Duration STEP = Duration.ofMillis(100);
    static final Duration WRITE_TIMEOUT = Duration.ofMillis(500);
    private static final String KEY = "labctl-compare";

    private final Clock time;
    private final long begin;
    private final List<NodeClient> nodes;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<WriteTimeline.Mark> marks = new ArrayList<>();
    private final Future<List<Boolean>> written;
    private volatile boolean ended;

    private WriteProbe(LiveLab lab, List<NodeSpec> nodes) {
        this.time = lab.time();
        this.begin = time.nanos();
        this.nodes = nodes.stream()
                .map(it -> new NodeClient(lab.endpoint(it), WRITE_TIMEOUT))
                .toList();

        this.written = threads.submit(this::write);
    }

    /** Starts writing to these nodes, which need not be running yet. */
    static WriteProbe begin(LiveLab lab, List<NodeSpec> nodes) {
        return new WriteProbe(lab, nodes);
    }

    /** Records an event at the current time. */
    synchronized void mark(String what) {
        marks.add(new WriteTimeline.Mark(elapsed(), what));
    }

    private Duration elapsed() {
        return Duration.ofNanos(time.nanos() - begin);
    }

    private List<Boolean> write() throws InterruptedException {
        var writes = new ArrayList<Future<Boolean>>();
        while (!ended) {
            writes.add(threads.submit(this::isAcknowledged));
            var next = STEP.multipliedBy(writes.size());
            time.pause(Duration.ofNanos(Math.max(0, next.minus(elapsed()).toNanos())));
        }
        return writes.stream().map(WriteProbe::outcome).toList();
    }

    private boolean isAcknowledged() {
        var puts = nodes.stream().map(node -> threads.submit(() -> put(node))).toList();
        return puts.stream().map(WriteProbe::outcome).reduce(false, Boolean::logicalOr);
    }

    private static boolean put(NodeClient node) {
        return node.put(KEY, "x").toOptional().isPresent();
    }

    /** Stops writing and returns the timeline once all writes have completed or timed out. */
    synchronized WriteTimeline end() {
        ended = true;
        return new WriteTimeline(STEP, outcome(written), marks);
    }

    private static <T> T outcome(Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        ended = true;
        threads.shutdownNow();
    }
}
