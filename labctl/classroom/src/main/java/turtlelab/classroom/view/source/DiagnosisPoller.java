package turtlelab.classroom.view.source;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.base.Clock;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.Cause;
import turtlelab.labctl.lab.diagnosis.Finding;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.HashComparison;
import turtlelab.labctl.provider.LabProvider;

/** A poller that shows the causes of lasting trouble, and their repair. While all is well it contacts no node. */
final class DiagnosisPoller {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /** A diagnosis runs commands on every machine, so back to back it would slow down overloaded nodes even more. */
    private static final int PAUSE_FACTOR = 3;

    private final Clock time;
    private final Consumer<LabEvent> listener;
    private long nextDiagnosis;
    private boolean wasSuspect;
    private String announced = "";

    /** A source of diagnoses, which contacts the nodes. */
    interface DiagnosisSource {
        LabDiagnosis diagnose() throws InterruptedException;
    }

    DiagnosisPoller(Clock time, Consumer<LabEvent> listener) {
        this.time = time;
        this.listener = listener;
        nextDiagnosis = time.nanos();
    }

    /**
     * Returns how long the next poll can wait without a change. Trouble must last for two polls, unlike an election.
     */
    Duration poll(LiveLab lab, Map<String, NodeHealthTracker> nodes) throws InterruptedException {
        var provider = LabProvider.of(lab);
        // In an exercise the participant is to find the cause, and a fault is shown already.
        boolean isSuspect = isSuspect(nodes.values())
                && lab.folder().creationTime().isEmpty()
                && lab.faultDaemon().pace() == ClockSpeed.FULL
                && provider.activeFaults().isEmpty();
        return poll(isSuspect, () -> provider.diagnose(new ClusterProbe(lab).probeRoles()), nodes);
    }

    Duration poll(boolean isSuspect, DiagnosisSource source, Map<String, NodeHealthTracker> nodes)
            throws InterruptedException {
        boolean isLasting = isSuspect && wasSuspect;
        wasSuspect = isSuspect;
        if (!isLasting) {
            show(LabDiagnosis.NONE, nodes);
            return isSuspect ? INTERVAL : ChangeWaiter.RESYNC_INTERVAL;
        }
        long began = time.nanos();
        var untilNext = Duration.ofNanos(nextDiagnosis - began);
        if (untilNext.isPositive()) {
            return untilNext;
        }
        try {
            show(source.diagnose(), nodes);
        } finally {
            nextDiagnosis =
                    time.nanos() + time.since(began).multipliedBy(PAUSE_FACTOR).toNanos();
        }
        return ChangeWaiter.RESYNC_INTERVAL;
    }

    private static boolean isSuspect(Collection<NodeHealthTracker> nodes) {
        var responses = nodes.stream().flatMap(it -> it.status().stream()).toList();
        return nodes.stream().anyMatch(NodeHealthTracker::hasSymptom)
                || HashComparison.haveDifferentRevisions(responses);
    }

    void show(LabDiagnosis diagnosis, Map<String, NodeHealthTracker> nodes) {
        var problems = diagnosis.findings().stream()
                .filter(it -> it.isProblem() && it.cause() != Cause.NO_QUORUM)
                .toList();
        var byNode = new HashMap<String, String>();
        problems.forEach(it -> it.node().ifPresent(node -> byNode.put(node.name(), it.evidence())));
        nodes.forEach((name, it) -> it.onDiagnosis(Optional.ofNullable(byNode.get(name))));
        var fix = problems.isEmpty() ? "" : diagnosis.fix();
        if (!fix.isEmpty() && !fix.equals(announced)) {
            var causes = problems.stream().map(Finding::describe).collect(Collectors.joining("; "));
            listener.accept(
                    new LabEvent.Moment(LabEvent.Topic.NOTE, Optional.empty(), causes + ". To repair it, " + fix));
        }
        announced = fix;
    }
}
