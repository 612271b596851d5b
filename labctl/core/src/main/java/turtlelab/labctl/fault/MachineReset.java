package turtlelab.labctl.fault;

import java.time.Duration;
import turtlelab.common.base.InParallel;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.StopAction;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.render.ProgressReporter;

/** An action that empties a lab's machines for a new cluster. It never destroys a machine. */
public record MachineReset(LiveLab lab, ProgressReporter progress) {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Ends all faults, stops the nodes, and deletes their data and settings and the lab's saved
     * state. The lab stays recorded, and {@code UpAction} or {@link LiveLab#provision} provisions
     * its nodes again. Nothing changes if a machine is unreachable.
     */
    public void run() throws InterruptedException {
        var nodes = lab.spec().nodes();
        var _ = InParallel.map(nodes, lab::process); // throws for an unreachable machine
        new KubeControlPlane(lab).remove();
        new FaultInjector(lab, progress).discardAll();
        lab.faultDaemon().stop();
        new StopAction(lab, progress, STOP_TIMEOUT).runOrKill(nodes);
        InParallel.forEach(nodes, lab::wipe);
        lab.folder().clear();
        lab.folder().record(lab.spec());
    }
}
