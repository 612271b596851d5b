package turtlelab.labctl.fault.daemon;

import java.util.Optional;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.action.NodeControlClient;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.DiskTracer;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;

/** An injector of disk and clock faults, through turtled's control socket or etcd's {@link DiskTracer}. */
final class NodeFaultClient implements NodeUpdater.Injector<NodeFaults> {

    @Override
    public FaultKind.Effect effect() {
        return FaultKind.Effect.DISK_OR_CLOCK;
    }

    @Override
    public Optional<NodeFaults> desired(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        return Optional.of(effective.nodeFaults(node.name())).filter(it -> !it.equals(NodeFaults.NONE));
    }

    @Override
    public boolean apply(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<NodeFaults> wanted) {
        if (daemon.isPresent() && lab.spec().engine() == Engine.ETCD) {
            new DiskTracer(lab, node).apply(wanted.orElse(NodeFaults.NONE));
            return true;
        }
        if (daemon.isEmpty() || daemon.get().paused()) {
            return daemon.isEmpty(); // the next process starts without faults
        }
        new NodeControlClient(lab, node).send(wanted.orElse(NodeFaults.NONE).line());
        return true;
    }

    @Override
    public boolean hasLostState(LiveLab lab, NodeProcess daemon) {
        return lab.spec().engine() == Engine.ETCD && !daemon.traced();
    }
}
