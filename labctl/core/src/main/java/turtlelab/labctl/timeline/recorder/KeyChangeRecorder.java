package turtlelab.labctl.timeline.recorder;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.timeline.Timeline;

/**
 * A recorder that adds every change of a v3 key to the timeline. It watches each node, so that one that is cut off
 * delays nothing, and takes each change from the node that reports it first.
 */
public final class KeyChangeRecorder {
    /** A machine that loses power closes no connection, so a silent watch is opened again. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final Supplier<LiveLab> lab;
    private final Timeline timeline;
    private final List<Thread> threads = new ArrayList<>();

    /** The latest recorded revision; 0 until a node has told its own. */
    private long revision;

    /** How many changes of that revision are recorded. Every node reports them in the same order. */
    private long recorded = Long.MAX_VALUE;

    KeyChangeRecorder(Supplier<LiveLab> lab, Timeline timeline, long revision) {
        this.lab = lab;
        this.timeline = timeline;
        this.revision = revision;
    }

    /** Opens the watches, which go on after the last recorded change. */
    public void start() {
        for (var node : lab.get().spec().nodes()) {
            threads.add(Thread.ofVirtual().name("key-changes").start(() -> follow(node)));
        }
    }

    public void stop() {
        threads.forEach(Thread::interrupt);
        threads.clear();
    }

    private void follow(NodeSpec node) {
        try {
            while (lab.get().spec().nodes().contains(node)) {
                var timedOut = lab.get().client(node).call(this::watch);
                if (!timedOut.toOptional().orElse(false)) {
                    lab.get().time().pause(RETRY_PAUSE);
                }
            }
        } catch (InterruptedException _) {
            return;
        }
    }

    /** Records changes until the watch ends, and returns whether it ended by a timeout. */
    private boolean watch(GatewayCluster node) throws IOException, GatewayException {
        if (nextRevision() == 1) {
            skipTo(node.status().revision());
        }
        var patient = new GatewayCluster(node.config().withTimeout(IDLE_TIMEOUT));
        try (var watch = new AllKeysWatch(patient, nextRevision(), IDLE_TIMEOUT)) {
            long current = 0;
            long position = 0;
            while (!Thread.currentThread().isInterrupted()) {
                for (var change : watch.next()) {
                    position = change.revision() == current ? position + 1 : 1;
                    current = change.revision();
                    record(change, position);
                }
            }
        } catch (SocketTimeoutException _) {
            return true;
        } catch (AllKeysWatch.CanceledException e) {
            if (skipTo(e.compacted() - 1)) {
                timeline.clients().markMissingChanges(timeline.now());
                timeline.add("changes of keys before revision %d were compacted unseen".formatted(e.compacted()));
            }
        }
        return false;
    }

    synchronized boolean hasReached(long other) {
        return revision >= other;
    }

    private synchronized long nextRevision() {
        return revision + 1;
    }

    private synchronized boolean skipTo(long other) {
        if (other <= revision) {
            return false;
        }
        revision = other;
        recorded = Long.MAX_VALUE;
        return true;
    }

    private synchronized void record(AllKeysWatch.Change change, long position) {
        if (change.revision() > revision || (change.revision() == revision && position > recorded)) {
            revision = change.revision();
            recorded = position;
            timeline.clients().add(timeline.now(), change);
        }
    }
}
