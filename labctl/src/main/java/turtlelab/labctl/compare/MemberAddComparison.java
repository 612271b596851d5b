package turtlelab.labctl.compare;

import java.time.Duration;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An experiment that grows one node to two, once by adding a voter and once by adding a learner.
 * Probe writes go to the first node.
 *
 * @param startDelay delay between adding the member and starting its daemon
 */
public record MemberAddComparison(Engine engine, String heap, Duration startDelay, ProgressReporter progress) {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration BEFORE = Duration.ofSeconds(1);
    private static final Duration AFTER = Duration.ofSeconds(1);

    /** Runs both variants in sequence, each in its own lab. */
    public ComparisonReport run() throws InterruptedException {
        var variants = List.of(runVariant("voter at once", false), runVariant("learner first", true));
        return new ComparisonReport("One node of %s becomes two, in two ways.".formatted(engine), variants);
    }

    private ComparisonReport.Variant runVariant(String name, boolean learner) throws InterruptedException {
        progress.note("%s: %s".formatted(engine, name));
        try (var temporary = TemporaryLab.open(engine, heap, 1)) {
            var lab = temporary.live();
            var first = lab.spec().nodes();
            new LabProvider(lab, ProgressReporter.silent(), TIMEOUT).create();
            var writeTimeline = measure(lab, first, learner);
            return new ComparisonReport.Variant(name, writeTimeline, summary(writeTimeline));
        }
    }

    private WriteTimeline measure(LiveLab lab, List<NodeSpec> first, boolean learner) throws InterruptedException {
        try (var writeProbe = WriteProbe.begin(lab, first)) {
            lab.time().pause(BEFORE);
            new LabProvider(lab, new StageMarker(writeProbe), TIMEOUT).add(engine.id() + 2, learner, startDelay);
            lab.time().pause(AFTER);
            return writeProbe.end();
        }
    }

    private static String summary(WriteTimeline writeTimeline) {
        return writeTimeline.lost() == 0
                ? "every write was acknowledged"
                : "no write was acknowledged for %s, %d of %d were lost"
                        .formatted(
                                ComparisonReport.seconds(writeTimeline.longestOutage()),
                                writeTimeline.lost(),
                                writeTimeline.acknowledged().size());
    }

    /** A progress listener that marks each new stage of the joining node on the timeline. */
    private static final class StageMarker implements ProgressReporter {

        private final WriteProbe writeProbe;
        private String last = "";

        StageMarker(WriteProbe writeProbe) {
            this.writeProbe = writeProbe;
        }

        @Override
        public synchronized void stage(String node, String stage) {
            if (!stage.equals(last)) {
                writeProbe.mark(stage);
            }
            last = stage;
        }

        @Override
        public void note(String text) {}

        @Override
        public void close() {}
    }
}
