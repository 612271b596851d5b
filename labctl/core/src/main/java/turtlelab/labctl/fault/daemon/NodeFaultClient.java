package turtlelab.labctl.fault.daemon;

import java.util.Optional;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.action.NodeControlClient;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;

/** An injector of disk and clock faults, through each turtled's control socket. */
final class NodeFaultClient implements NodeUpdater.Injector<NodeFaults> {

    @Override
    public FaultKind.Effect effect() {
        return FaultKind.Effect.CONTROL_SOCKET;
    }

    @Override
    public Optional<NodeFaults> desired(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        return Optional.of(effective.nodeFaults(node.name())).filter(it -> !it.equals(NodeFaults.NONE));
    }

    @Override
    public boolean apply(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<NodeFaults> wanted) {
        if (daemon.isEmpty() || daemon.get().paused()) {
            return daemon.isEmpty(); // the next process starts without faults
        }
        new NodeControlClient(lab, node).send(wanted.orElse(NodeFaults.NONE).line());
        return true;
    }
}
