package turtlelab.labctl.fault.daemon;

import java.util.Optional;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.MemoryLimiter;

/** An injector of memory limits, through the {@link MemoryLimiter} of each node. */
final class MemoryLimitInjector implements NodeUpdater.Injector<Long> {
    @Override
    public FaultKind.Effect effect() {
        return FaultKind.Effect.LIMIT;
    }

    @Override
    public Optional<Long> desired(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        return effective.memoryLimit(node.name());
    }

    @Override
    public boolean apply(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<Long> wanted) {
        daemon.ifPresent(it -> new MemoryLimiter(lab, node).apply(it, wanted));
        return true;
    }
}
