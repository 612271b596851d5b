package turtlelab.labctl.lab.action;

import turtlelab.common.base.InParallel;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.lab.ExerciseOptions;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.kube.KubeControlPlane;

/** An action that deletes everything of an exercise's lab, but keeps its processes for the next exercise. */
public record ResetAction(LiveLab lab) {

    /** Returns false, and changes nothing, for any other lab. */
    public boolean run() throws InterruptedException {
        if (!(lab.driver() instanceof LocalDriver driver) || !new ExerciseOptions(lab.folder()).isEnabled()) {
            return false;
        }
        new KubeControlPlane(lab).remove();
        lab.folder().empty(); // first, or the fault daemon would open the old relays again
        lab.faultDaemon().reset(); // before the nodes, which it might restart or pause
        InParallel.forEach(
                lab.spec().nodes(),
                node -> driver.standby(node)
                        .resetNode(lab.placement(node).data().onHost()));
        return true;
    }
}
