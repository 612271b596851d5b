package turtlelab.labctl.fault.action;

import java.time.Duration;
import java.util.List;
import turtlelab.common.base.InParallel;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.lab.action.ReplaceAction;

/** The actions of the built-in faults. */
public final class FaultActions {

    public static final FaultAction KILL = (lab, nodes, _) -> kill(lab, nodes);

    public static final FaultAction CUT_POWER = (lab, nodes, _) -> {
        if (lab.engine().isEtcdOnMachines() && lab.driver() instanceof VagrantDriver machines) {
            machines.powerOff(nodes);
            return;
        }
        InParallel.forEach(nodes, node -> dropUnsyncedWrites(lab, node));
        kill(lab, nodes);
    };

    /** The fault daemon attaches strace only to an etcd that labctl has started. */
    public static final FaultAction CHECK_TRACEABLE = (lab, nodes, _) -> {
        if (lab.spec().engine() == Engine.ETCD) {
            nodes.forEach(node -> CapabilityCheck.requireStartedByLab(lab, node, "trace"));
        }
    };

    public static final FaultAction CHECK_STARTED_BY_LAB =
            (lab, nodes, _) -> nodes.forEach(node -> CapabilityCheck.requireStartedByLab(lab, node, "limit"));

    public static final FaultAction PAUSE = (lab, nodes, _) -> {
        for (var node : nodes) {
            new PauseFault(lab, node).inject();
        }
    };

    public static final FaultAction WIPE = (lab, nodes, _) -> {
        kill(lab, nodes);
        for (var node : nodes) {
            NodeData.of(lab, node).delete();
        }
    };

    public static final FaultAction CORRUPT_WAL = (lab, nodes, _) -> {
        kill(lab, nodes);
        for (var node : nodes) {
            new WalCorruptor(NodeData.of(lab, node).wal().onHost()).flipByte();
        }
    };

    public static final FaultAction TRUNCATE_WAL = (lab, nodes, _) -> {
        kill(lab, nodes);
        for (var node : nodes) {
            new WalCorruptor(NodeData.of(lab, node).wal().onHost()).cutTail();
        }
    };

    public static final FaultAction REMOVE_MEMBER = (lab, nodes, progress) -> {
        new ReplaceAction(lab, progress, startTimeout(lab)).removeMembers(nodes);
        kill(lab, nodes);
    };

    public static final FaultAction MOVE_LEADER = (lab, _, _) -> new LeaderTransfer(lab).inject();

    private FaultActions() {}

    /** How long a node may take to come back. */
    public static Duration startTimeout(LiveLab lab) {
        return lab.driver().requestTimeout().multipliedBy(30);
    }

    private static void kill(LiveLab lab, List<NodeSpec> nodes) throws InterruptedException {
        InParallel.forEach(nodes, node -> lab.signal(node, Signal.KILL)); // all at the same time
        for (var node : nodes) {
            new KillFault(lab, node).inject();
        }
    }

    private static void dropUnsyncedWrites(LiveLab lab, NodeSpec node) {
        if (lab.signal(node, Signal.CONT)) { // a paused node could not respond
            new NodeControlClient(lab, node).send(LabSocket.POWER_LOSS);
            lab.signal(node, Signal.KILL);
        }
    }
}
