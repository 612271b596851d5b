package turtlelab.labctl.fault.daemon;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.common.base.Clock;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.MachineState;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.lab.LiveLab;

/**
 * A reconciler of the fault state that is kept on the nodes. A machine that is away is brought up to date when it
 * returns.
 */
final class NodeReconciler {

    private final List<NodeUpdater<?>> updaters;
    private final MachineBackoff backoff;
    private final NodeProcessCache processes;
    private final Map<NodeSpec, MachineState> machines = new HashMap<>();

    /** The nodes whose memory may hold the faults of any earlier time, as after the restore of a snapshot. */
    private final Set<NodeSpec> uncertain = new HashSet<>();

    NodeReconciler(List<NodeUpdater<?>> updaters, Clock clock) {
        this.updaters = updaters;
        backoff = new MachineBackoff(clock);
        processes = new NodeProcessCache(backoff);
    }

    NodeProcessCache processes() {
        return processes;
    }

    /** Looks for changed machines and processes. */
    void refresh(LiveLab lab, FaultStore.Contents state) {
        boolean haveFaultsEnded = state.lastId() > state.faults().size();
        for (var node : lab.spec().nodes()) {
            var machine = lab.driver().machineState(node);
            var before = machines.put(node, machine);
            if (before == null ? haveFaultsEnded && machine.exists() : !before.equals(machine)) {
                uncertain.add(node);
                processes.invalidate();
            }
        }
        processes.refresh(lab, state);
    }

    /** Updates a node, or returns why a change has to wait for its machine. */
    Optional<MachineLostException> reconcile(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        try {
            if (backoff.lossOf(node).isEmpty()) {
                update(lab, node, effective);
            }
        } catch (MachineLostException e) {
            backoff.recordLoss(node, e);
        }
        var loss = backoff.lossOf(node);
        if (loss.isPresent()) {
            uncertain.add(node); // it may be rebooting
        }
        return loss.filter(_ -> updaters.stream().anyMatch(it -> it.isBehind(lab, node, effective)));
    }

    private void update(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        if (uncertain.remove(node)) {
            updaters.forEach(it -> it.distrust(lab, node, processes.of(node), effective));
        }
        updaters.forEach(it -> it.reconcile(lab, node, processes.of(node), effective));
    }
}
