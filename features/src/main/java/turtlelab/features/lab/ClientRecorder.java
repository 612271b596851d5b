package turtlelab.features.lab;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.IoErrors;
import turtlelab.common.client.RangeQuery;
import turtlelab.features.base.Waits;
import turtlelab.features.timeline.ClientCall;
import turtlelab.features.timeline.Timeline;
import turtlelab.features.timeline.TimelineText;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.daemon.RelayControlClient;
import turtlelab.labctl.fault.traffic.TrafficLog;

/** A recorder that adds the traffic of a scenario's processes to the timeline, and finds out when their leases end. */
final class ClientRecorder {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final ScenarioLab lab;
    private final Timeline timeline;
    private final KeyChangeRecorder keys;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** The number of the latest event that was read. */
    private long cursor = Long.MAX_VALUE;

    private Duration lastAt = Duration.ZERO;

    /** Records from now on. */
    ClientRecorder(ScenarioLab lab) {
        this.lab = lab;
        this.timeline = lab.timeline();
        if (lab.live().spec().tls()) {
            timeline.clients().markEncrypted();
            timeline.add(TimelineText.TLS_NOTE);
        }
        var now = RangeQuery.of("\0").countOnly();
        keys = new KeyChangeRecorder(
                lab::live, timeline, ask(it -> it.keys().read(now).revision()).orElse(0L));
        keys.start();
        readTraffic();
        Thread.ofVirtual().name("client-traffic").start(() -> repeat(this::readTraffic));
        Thread.ofVirtual().name("client-leases").start(() -> repeat(this::checkLeases));
    }

    KeyChangeRecorder keys() {
        return keys;
    }

    private void repeat(Runnable poll) {
        while (!Waits.get(() -> closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS))) {
            poll.run();
        }
    }

    private synchronized void readTraffic() {
        try (var daemon = new RelayControlClient(lab.live().faultDaemon())) {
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
        lab.clients()
                .findProcess(entry.client())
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
        return lab.operator().race(Duration.ZERO, it -> it.call(request)).toOptional();
    }

    void close() {
        readTraffic();
        checkLeases();
        closed.countDown();
        keys.stop();
    }
}
