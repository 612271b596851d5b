package turtlelab.labctl.timeline.recorder;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.RangeQuery;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeRace;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.traffic.TrafficLog;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.timeline.ClientCall;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineText;

/** A recorder that adds the traffic of named clients to the timeline, and finds out when their leases end. */
public final class ClientRecorder {
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(10);

    private final Supplier<LiveLab> lab;
    private final Timeline timeline;
    private final Function<String, Optional<String>> processOfClient;
    private final KeyChangeRecorder keys;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** The number of the latest event that was read. */
    private long cursor = Long.MAX_VALUE;

    private Duration lastAt = Duration.ZERO;

    /** Records from now on. The function returns the process that a named client is; empty for one to leave out. */
    public ClientRecorder(
            Supplier<LiveLab> lab, Timeline timeline, Function<String, Optional<String>> processOfClient) {
        this.lab = lab;
        this.timeline = timeline;
        this.processOfClient = processOfClient;
        if (lab.get().spec().tls()) {
            timeline.clients().markEncrypted();
            timeline.add(TimelineText.TLS_NOTE);
        }
        keys = new KeyChangeRecorder(lab, timeline, readRevision().orElse(0L));
        keys.start();
        readTraffic();
        Thread.ofVirtual().name("client-traffic").start(() -> repeat(this::readTraffic));
        Thread.ofVirtual().name("client-leases").start(() -> repeat(this::checkLeases));
    }

    public KeyChangeRecorder keys() {
        return keys;
    }

    /** Returns once the timeline has what has happened so far, as far as the cluster can tell. */
    public void update() throws InterruptedException {
        long revision = readRevision().orElse(0L);
        if (!Deadline.in(TIMEOUT, lab.get().time()).await(Duration.ofMillis(10), () -> keys.hasReached(revision))) {
            timeline.clients().markMissingChanges(timeline.now());
        }
        readTraffic();
        checkLeases();
    }

    private Optional<Long> readRevision() {
        return ask(it -> it.keys().read(RangeQuery.of("\0").countOnly()).revision());
    }

    private void repeat(Runnable poll) {
        try {
            while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                poll.run();
            }
        } catch (InterruptedException _) {
            return;
        }
    }

    private synchronized void readTraffic() {
        try (var daemon = new RelayControlClient(lab.get().faultDaemon())) {
            var page = daemon.readClientEvents(cursor);
            long latest = page.latest();
            cursor = Math.min(cursor, latest);
            while (!page.entries().isEmpty()) {
                if (page.discardedUntil() > cursor) {
                    noteGap("they came faster than labctl could read them");
                }
                page.entries().forEach(this::record);
                if (cursor >= latest) {
                    return;
                }
                page = daemon.readClientEvents(cursor);
            }
        } catch (IOException e) {
            noteGap("the fault daemon did not report them: " + IoErrors.describe(e));
        }
    }

    private void noteGap(String reason) {
        if (timeline.clients().markGap()) {
            timeline.add("requests of the processes may be missing, since " + reason);
        }
    }

    /** Gives each event a later time than the one before, so that sorting keeps their order. */
    private void record(TrafficLog.Entry entry) {
        cursor = entry.number();
        var at = timeline.now().minusMillis(FaultStore.now() - entry.millis());
        lastAt = Collections.max(List.of(at, lastAt.plusNanos(1)));
        processOfClient
                .apply(entry.client())
                .ifPresent(it -> timeline.clients().add(new ClientCall(lastAt, it, entry.node(), entry.event())));
    }

    private void checkLeases() {
        for (long lease : timeline.clients().overdueLeases(timeline.now())) {
            var ttl = ask(it -> it.keys().timeToLive(lease));
            if (ttl.isEmpty() || closed.getCount() == 0) {
                return;
            }
            if (ttl.get() < 0) {
                timeline.clients().markGone(lease, timeline.now());
            }
        }
    }

    private Optional<Long> ask(NodeClient.Request<Long> request) {
        var live = lab.get();
        var nodes = live.spec().nodes().stream().map(live::client).toList();
        try {
            return NodeRace.run(
                            nodes, it -> it.call(request), it -> it.toOptional().isPresent(), TIMEOUT)
                    .toOptional();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    public void close() {
        readTraffic();
        checkLeases();
        closed.countDown();
        keys.stop();
    }
}
