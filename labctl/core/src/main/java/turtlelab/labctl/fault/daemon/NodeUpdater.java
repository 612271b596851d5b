package turtlelab.labctl.fault.daemon;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;

/**
 * An updater that applies one kind of fault state to each node when it changes or the node
 * restarts.
 */
final class NodeUpdater<T> {

    private static final long NO_PID = -1;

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

        /** Whether the process shows that a fault which was applied to it has ended. */
        default boolean hasLostState(LiveLab lab, NodeProcess daemon) {
            return false;
        }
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
        boolean isLost = now.state().isPresent() && daemon.isPresent() && injector.hasLostState(lab, daemon.get());
        if (!staysHealthy && (isLost || !now.equals(before)) && injector.apply(lab, node, daemon, now.state())) {
            applied.put(node, now);
        }
    }

    /** Whether the node was last given another state than it should have now. */
    boolean isBehind(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        return !injector.desired(lab, node, effective).equals(lastState(node));
    }

    /** Has the node's state applied again, and removes one that this updater knows nothing of. */
    void distrust(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, EffectiveFaults effective) {
        applied.computeIfPresent(node, (_, it) -> new Applied<>(Optional.of(NO_PID), it.state()));
        if (lastState(node).isPresent() || isBehind(lab, node, effective)) {
            return;
        }
        try {
            injector.apply(lab, node, daemon, Optional.empty());
        } catch (MachineLostException e) {
            throw e;
        } catch (LabException _) { // a node without the means for such a fault has none
        }
    }

    private Optional<T> lastState(NodeSpec node) {
        return Optional.ofNullable(applied.get(node)).flatMap(Applied::state);
    }
}
