package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RestartPlan;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.render.ProgressReporter;

/** An action that restarts nodes, together or one at a time, and may change their programs and settings. */
public record RestartAction(LiveLab lab, ProgressReporter progress, Duration timeout, Starter starter) {
    /** A start of nodes that also explains its failure, which takes knowledge of the lab's faults. */
    public interface Starter {
        void start(List<NodeSpec> nodes) throws InterruptedException;
    }

    public void run(List<NodeSpec> nodes, RestartPlan plan) throws InterruptedException {
        new LabPreflight(lab).checkIdle(nodes); // never stop a node that could not start again
        var change = plan.change().orElse((spec, _) -> spec);
        var upgrade = new UpgradeAction(lab, progress, timeout, plan.force());
        upgrade.prepare(nodes, it -> change.apply(it, nodes));

        var before = lab.spec();
        var batches =
                plan.isRolling() ? upgrade.order(nodes).stream().map(List::of).toList() : List.of(nodes);
        var done = new ArrayList<NodeSpec>();
        for (var batch : batches) {
            done.addAll(batch);
            if (plan.change().isPresent()) { // writing the lab's settings again would undo a user's edit of them
                lab.reconfigure(change.apply(before, done));
            }
            new StopAction(lab, progress, timeout).run(batch);
            starter.start(batch);
        }
        if (plan.isRolling() && lab.spec().engine() == Engine.ETCD) {
            new ClusterVersion(lab, progress).awaitAgreement();
        }
    }
}
