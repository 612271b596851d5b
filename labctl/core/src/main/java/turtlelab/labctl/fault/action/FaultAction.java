package turtlelab.labctl.fault.action;

import java.io.IOException;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/** What a fault does at the moment of its injection. Healing is the same for all of one effect. */
public interface FaultAction {

    FaultAction NONE = (_, _, _) -> {};

    /** Returns once the nodes are affected. */
    void inject(LiveLab lab, List<NodeSpec> nodes, ProgressReporter progress) throws InterruptedException, IOException;
}
