package turtlelab.labctl.compare;

import java.time.Duration;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.Add;
import turtlelab.labctl.lab.action.SpareLab;
import turtlelab.labctl.lab.action.Up;
import turtlelab.labctl.render.Progress;

/**
 * An experiment that grows one node to two, once by adding a voter and once by adding a learner. Probe writes go to the first node.
 * @param hesitation delay between adding the member and starting its daemon
 */
public record Additions(Engine engine, String heap, Duration hesitation, Progress progress) {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration BEFORE = Duration.ofSeconds(1);
    private static final Duration AFTER = Duration.ofSeconds(1);

    /**
 * Runs both variants in sequence, each in its own lab.
 */
    public Comparison run() throws InterruptedException {
        var ways = List.of(way("voter at once", false), way("learner first", true));
        return new Comparison("One node of %s becomes two, in two ways.".formatted(engine), ways);
    }

    private Comparison.Way way(String name, boolean learner) throws InterruptedException {
        progress.note("%s: %s".formatted(engine, name));
        try (var spare = SpareLab.open(engine, heap, 1)) {
            var lab = spare.live();
            var first = lab.lab().nodes();
            new Up(lab, Progress.silent(), LIMIT).run();
            var strip = strip(lab, first, learner);
            return new Comparison.Way(name, strip, told(strip));
        }
    }

    private Strip strip(LiveLab lab, List<NodeSpec> first, boolean learner)
            throws InterruptedException {
        try (var writes = Writes.begin(lab, first)) {
            lab.time().pause(BEFORE);
            var manner = new Add.Manner(learner, hesitation, LIMIT);
            new Add(lab, new Marking(writes), manner).run(engine.word() + 2);
            lab.time().pause(AFTER);
            return writes.end();
        }
    }

    private static String told(Strip strip) {
        return strip.lost() == 0
                ? "every write was acknowledged"
                : "no write was acknowledged for %s, %d of %d were lost"
                        .formatted(
                                Comparison.seconds(strip.longestOutage()),
                                strip.lost(),
                                strip.acknowledged().size());
    }

    /**
 * A progress listener that marks each new stage of the joining node on the timeline.
 */
    private static final class Marking implements Progress {

        private final Writes writes;
        private String last = "";

        Marking(Writes writes) {
            this.writes = writes;
        }

        @Override
        public synchronized void stage(String node, String stage) {
            if (!stage.equals(last)) {
                writes.mark(stage);
            }
            last = stage;
        }

        @Override
        public void note(String text) {}

        @Override
        public void close() {}
    }
}
