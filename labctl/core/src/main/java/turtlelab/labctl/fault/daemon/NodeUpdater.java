package turtlelab.labctl.fault.daemon;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;

/**
 * An updater that applies one kind of fault state to each node when it changes or the node
 * restarts.
 */
final class NodeUpdater<T> {

    private final Injector<T> injector;
    private final Map<NodeSpec, Applied<T>> applied = new HashMap<>();

    /** Whether a previous fault daemon may have left state behind. */
    private final boolean inherits;

    /** An injector of fault state that is kept on the node itself. */
    interface Injector<T> {
        FaultKind.Effect effect();

        /** The desired state; empty if the node is to have no such fault. */
        Optional<T> desired(LiveLab lab, NodeSpec node, EffectiveFaults effective);

        /**
         * Returns false if the node cannot be updated now; throws a {@link LabException} on
         * failure.
         */
        boolean apply(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<T> wanted);
    }

    private record Applied<T>(Optional<Long> pid, Optional<T> state) {}

    NodeUpdater(Injector<T> injector, List<Fault> inherited) {
        this.injector = injector;
        this.inherits = inherited.stream().anyMatch(it -> it.kind().effect() == injector.effect());
    }

    void reconcile(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, EffectiveFaults effective) {
        var now = new Applied<>(daemon.map(NodeProcess::pid), injector.desired(lab, node, effective));
        var before = applied.get(node);
        boolean staysHealthy = now.state().isEmpty()
                && (before == null ? !inherits : before.state().isEmpty());
        if (!staysHealthy && !now.equals(before) && injector.apply(lab, node, daemon, now.state())) {
            applied.put(node, now);
        }
    }
}
