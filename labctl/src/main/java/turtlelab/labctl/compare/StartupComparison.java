package turtlelab.labctl.compare;

import java.time.Duration;
import java.util.List;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.quorum.Voters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An experiment that bootstraps a cluster twice: all nodes at once, and staggered. Times are
 * relative to the start of the first node.
 *
 * @param stagger delay between node starts
 */
public record StartupComparison(Engine engine, String heap, int nodes, Duration stagger, ProgressReporter progress) {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration AFTER = Duration.ofMillis(500);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final String STARTED = " started";
    private static final String LEADER_ELECTED = "a leader";
    private static final String HEALTHY = "all healthy";

    /** Runs both variants in sequence, each in its own lab. */
    public ComparisonReport run() throws InterruptedException {
        var staggered = ComparisonReport.seconds(stagger) + " apart";
        var variants = List.of(runVariant("all at once", Duration.ZERO), runVariant(staggered, stagger));
        return new ComparisonReport(
                "%d nodes of %s start for the first time, in two ways.".formatted(nodes, engine), variants);
    }

    private ComparisonReport.Variant runVariant(String name, Duration pause) throws InterruptedException {
        progress.note("%s: %s".formatted(engine, name));
        try (var temporary = TemporaryLab.open(engine, heap, nodes)) {
            var lab = temporary.live();
            var turtles = lab.spec().nodes();
            LabProvider.of(lab, ProgressReporter.ofNotes(progress::note))
                    .provision(_ -> BootstrapConfig.newCluster(lab.spec(), lab.driver()));
            var writeTimeline = measure(lab, turtles, pause);
            return new ComparisonReport.Variant(name, writeTimeline, summary(writeTimeline));
        }
    }

    private WriteTimeline measure(LiveLab lab, List<NodeSpec> turtles, Duration pause) throws InterruptedException {
        var provider = new LabProvider(lab, ProgressReporter.silent(), TIMEOUT);
        try (var writeProbe = WriteProbe.begin(lab, turtles)) {
            var leader = new LeaderPoller(lab, writeProbe);
            for (var node : turtles) {
                provider.node(node).launch();
                writeProbe.mark(node.name() + STARTED);
                leader.pollFor(pause);
            }
            leader.await();
            for (var node : turtles) {
                provider.node(node).awaitHealthy();
            }
            writeProbe.mark(HEALTHY);
            lab.time().pause(AFTER);
            return writeProbe.end();
        }
    }

    private String summary(WriteTimeline writeTimeline) {
        var first = at(writeTimeline, engine.id() + 1 + STARTED);
        var elected = at(writeTimeline, LEADER_ELECTED);
        var quorum = at(writeTimeline, engine.id() + Voters.quorum(nodes) + STARTED);
        return "a leader after %s, %s after the start that made a quorum; all healthy after %s"
                .formatted(
                        ComparisonReport.seconds(elected.minus(first)),
                        ComparisonReport.seconds(elected.minus(quorum)),
                        ComparisonReport.seconds(at(writeTimeline, HEALTHY).minus(first)));
    }

    private static Duration at(WriteTimeline writeTimeline, String what) {
        return writeTimeline.marks().stream()
                .filter(mark -> mark.what().equals(what))
                .map(WriteTimeline.Mark::at)
                .findFirst()
                .orElseThrow();
    }

    /** A poller that marks when any node first reports a leader. */
    private static final class LeaderPoller {

        private final LiveLab lab;
        private final WriteProbe writeProbe;
        private boolean isKnown;

        LeaderPoller(LiveLab lab, WriteProbe writeProbe) {
            this.lab = lab;
            this.writeProbe = writeProbe;
        }

        /** Polls for the whole duration, even after a leader is found. */
        void pollFor(Duration length) throws InterruptedException {
            var end = Deadline.in(length, lab.time());
            while (!end.isOver()) {
                poll();
                lab.time().pause(POLL_INTERVAL);
            }
        }

        /** Polls until there is a leader. */
        void await() throws InterruptedException {
            var deadline = Deadline.in(TIMEOUT, lab.time());
            while (!isKnown) {
                if (deadline.isOver()) {
                    throw LabException.unhealthy("no leader within %d s".formatted(TIMEOUT.toSeconds()));
                }
                poll();
                lab.time().pause(POLL_INTERVAL);
            }
        }

        private void poll() throws InterruptedException {
            if (!isKnown
                    && InParallel.map(lab.spec().nodes(), this::knowsALeader).contains(true)) {
                isKnown = true;
                writeProbe.mark(LEADER_ELECTED);
            }
        }

        private boolean knowsALeader(NodeSpec node) {
            return lab.client(node)
                    .status()
                    .toOptional()
                    .filter(NodeStatus::knowsALeader)
                    .isPresent();
        }
    }
}
