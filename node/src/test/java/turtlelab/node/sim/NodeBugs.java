package turtlelab.node.sim;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.engine.ApplyWorker;
import turtlelab.node.consensus.engine.EngineEvent;
import turtlelab.node.consensus.raft.RaftRules;
import turtlelab.node.consensus.wal.WalRules;
import turtlelab.node.sim.state.RegisterSnapshot;
import turtlelab.node.sim.state.SimulatedState;

/**
 * The rules, applier and state disk of the nodes: correct, or with one bug that the simulator must
 * detect.
 *
 * @param raft by node number
 * @param startsEmptied a node whose disk was wiped restarts as if it were new
 */
public record NodeBugs(
        IntFunction<RaftRules> raft,
        WalRules wal,
        Function<RegisterSnapshot, SimulatedState.StateDisk> stateDisk,
        ApplyStepFactory applying,
        boolean startsEmptied) {
    public static final NodeBugs NONE = new NodeBugs(
            _ -> RaftRules.STRICT,
            WalRules.STRICT,
            SimulatedState.StateDisk::new,
            (machine, start) -> new ApplyWorker(machine, start)::run,
            false);

    public NodeBugs raft(RaftRules rules) {
        return new NodeBugs(_ -> rules, wal, stateDisk, applying, startsEmptied);
    }

    /** On one node only. */
    public NodeBugs raftOn(int number, RaftRules rules) {
        return new NodeBugs(node -> node == number ? rules : RaftRules.STRICT, wal, stateDisk, applying, startsEmptied);
    }

    public NodeBugs wal(WalRules rules) {
        return new NodeBugs(raft, rules, stateDisk, applying, startsEmptied);
    }

    public NodeBugs stateDisk(Function<RegisterSnapshot, SimulatedState.StateDisk> other) {
        return new NodeBugs(raft, wal, other, applying, startsEmptied);
    }

    public NodeBugs applying(ApplyStepFactory other) {
        return new NodeBugs(raft, wal, stateDisk, other, startsEmptied);
    }

    public NodeBugs startingEmptied() {
        return new NodeBugs(raft, wal, stateDisk, applying, true);
    }

    /** A stand-in for the apply thread. */
    public interface ApplyStep {
        void run(List<ApplyWorker.Task> tasks, Consumer<EngineEvent> done);
    }

    /** Creates the applier of one run. */
    public interface ApplyStepFactory {
        ApplyStep of(StateMachine machine, AppliedState start);
    }
}
