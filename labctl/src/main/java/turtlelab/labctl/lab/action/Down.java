package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.Progress;

/**
 * An idempotent action that stops every node and removes everything that {@link Up} created.
 */
public final class Down {

    private final LiveLab lab;
    private final Progress progress;
    private final Duration limit;

    /**
 * Creates the action; daemons that do not exit within the timeout are killed.
 */
    public Down(LiveLab lab, Progress progress, Duration limit) {
        this.lab = lab;
        this.progress = progress;
        this.limit = limit;
    }

    /** Takes the whole lab down. */
    public void run() throws InterruptedException {
        lab.lodge().dismiss(); // first, or it might start what is stopped here
        new Stop(lab, progress, limit).runOrKill(answering());
        if (lab.driver().keepsAddresses()) {
            progress.note("removing the machines and waiting until they are gone");
        }
        lab.destroy(lab.lab().nodes());
        lab.lab().nodes().forEach(node -> progress.stage(node.name(), "removed"));
        lab.folder().forget();
    }

    /**
 * The nodes with reachable machines; the other daemons are destroyed with their machines.
 */
    private List<NodeSpec> answering() throws InterruptedException {
        var nodes = lab.lab().nodes();
        var answers = InParallel.map(nodes, this::answers);
        return nodes.stream().filter(node -> answers.get(nodes.indexOf(node))).toList();
    }

    private boolean answers(NodeSpec node) {
        try {
            var _ = lab.process(node);
            return true;
        } catch (MachineLost _) {
            progress.stage(node.name(), "unreachable");
            return false;
        }
    }
}
