package turtlelab.classroom.incident.canary;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import turtlelab.classroom.metrics.RpcCounters;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LiveLab;

/** A recorder that polls every node's {@link ChangeDetector} into the {@link ChangeLog}. */
final class ChangeRecorder {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int LOG_LINES = 200;
    private static final Pattern DISARMED = Pattern.compile("disarmed.*NOSPACE|NOSPACE.*disarmed");

    private final ChangeLog log;
    private final Map<String, ChangeDetector> detectors = new ConcurrentHashMap<>();

    /** The last log line of each node about a disarmed alarm. */
    private final Map<String, String> disarmed = new HashMap<>();

    private volatile LiveLab lab;

    /** Takes the baseline: what the set-up did is not the participant's. */
    ChangeRecorder(LiveLab lab, Path shopDir) throws InterruptedException {
        this.lab = lab;
        this.log = new ChangeLog(shopDir);
        readLogs();
        poll();
    }

    void run() {
        try {
            while (true) {
                lab.time().pause(POLL_INTERVAL);
                poll();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() throws InterruptedException {
        long began = FaultStore.now();
        lab.folder().recorded().ifPresent(it -> lab = lab.withSpec(it));
        InParallel.forEach(lab.spec().nodes(), node -> scrape(node, began));
        log.markCompleteUntil(began);
    }

    private void scrape(NodeSpec node, long began) {
        var metrics = lab.client(node).metrics(RpcCounters.METRIC).toOptional().orElse("");
        detectors
                .computeIfAbsent(node.name(), it -> new ChangeDetector(it, this::hasDisarmed))
                .since(metrics, began, FaultStore.now())
                .forEach(log::append);
    }

    /** All members log the same entry, so all logs are marked as read. */
    private synchronized boolean hasDisarmed(String node) {
        var before = disarmed.getOrDefault(node, "");
        readLogs();
        return !before.equals(disarmed.getOrDefault(node, ""));
    }

    private void readLogs() {
        for (var node : lab.spec().nodes()) {
            logOf(node).stream().filter(DISARMED.asPredicate()).forEach(it -> disarmed.put(node.name(), it));
        }
    }

    private List<String> logOf(NodeSpec node) {
        try {
            return lab.lastLogLines(node, LOG_LINES);
        } catch (MachineLostException _) {
            return List.of();
        }
    }
}
