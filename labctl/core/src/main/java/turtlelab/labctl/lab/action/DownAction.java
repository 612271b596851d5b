package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.DiskTracer;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An idempotent action that stops every node and removes everything that {@link UpAction} created.
 */
public final class DownAction {

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;

    /** Creates the action; daemons that do not exit within the timeout are killed. */
    public DownAction(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
    }

    /** Takes the whole lab down. */
    public void run() throws InterruptedException {
        new KubeControlPlane(lab).remove();
        lab.faultDaemon().stop(); // first, or it might start what is stopped here
        new StopAction(lab, progress, timeout).runOrKill(prepareStop());
        if (lab.driver().reservesAddresses()) {
            progress.note("removing the machines and waiting until they are gone");
        }
        progress.note("deleting the lab with all its keys and logs");
        lab.spec().nodes().forEach(this::noteOutsideData);
        lab.destroy(lab.spec().nodes());
        lab.spec().nodes().forEach(node -> progress.stage(node.name(), "removed"));
        lab.folder().clear();
    }

    /**
     * Ends the tracers, since a stalled disk holds up a shutdown. Returns the nodes with reachable machines; the other
     * daemons are destroyed with their machines.
     */
    private List<NodeSpec> prepareStop() throws InterruptedException {
        var nodes = lab.spec().nodes();
        var reachable = InParallel.map(nodes, this::tryDetach);
        return nodes.stream().filter(node -> reachable.get(nodes.indexOf(node))).toList();
    }

    private boolean tryDetach(NodeSpec node) {
        try {
            lab.process(node).ifPresent(new DiskTracer(lab, node)::detach);
            return true;
        } catch (MachineLostException _) {
            progress.stage(node.name(), "unreachable");
            return false;
        }
    }

    private void noteOutsideData(NodeSpec node) {
        var data = lab.placement(node).data();
        if (lab.hasLocalFiles(node) && !data.isBelow(lab.folder().path().resolve(node.name()))) {
            progress.note("%s was given the data directory %s, which is left as it is".formatted(node.name(), data));
        }
    }
}
