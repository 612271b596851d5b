package turtlelab.node.sim;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus.ReadCallback;
import turtlelab.node.consensus.Consensus.TransferCallback;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.consensus.engine.ApplyWorker;
import turtlelab.node.consensus.engine.EngineConfig;
import turtlelab.node.consensus.engine.EngineEvent;
import turtlelab.node.consensus.engine.EngineLoop;
import turtlelab.node.consensus.engine.EnginePorts;
import turtlelab.node.consensus.engine.LogReplay;
import turtlelab.node.consensus.engine.LogWorker;
import turtlelab.node.consensus.engine.RaftRecovery;
import turtlelab.node.consensus.engine.RaftTransport;
import turtlelab.node.consensus.engine.SnapshotWorker;
import turtlelab.node.consensus.raft.RaftConfig;
import turtlelab.node.consensus.wal.LogStore;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.sim.check.CheckedLogStore;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.IdleTickCheck;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.InvariantViolation.Invariant;
import turtlelab.node.sim.check.RaftInvariants;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.check.VirtualScheduler;
import turtlelab.node.sim.disk.SimulatedDisk;
import turtlelab.node.sim.state.SimulatedState;

/** One run of a node, from its start to its end: the real engine over simulated threads. */
final class NodeRun implements SimulatedState.Listener, FatalHandler, RaftTransport {
    private static final int SEGMENT = 2 << 10;

    /** Small, so that a start has to replay most entries from disk. */
    private static final int NEWEST = 80;

    private static final long TICK = 10 * VirtualScheduler.MILLI;

    private final Context context;
    private final SimulatedNode node;
    private final SimulationWorld world;
    private final CheckedLogStore.LogModel logModel;
    private final LogStore store;
    private final NodeBackend.Instance instance;
    private final EngineLoop engine;
    private final SimulatedWorker<LogWorker.Task> log;
    private final SimulatedWorker<ApplyWorker.Task> apply;
    private final NodeBugs.ApplyStep applyStep;
    private final long tick;
    private final IdleTickCheck quiet = new IdleTickCheck();
    private final List<Waiting> waiting = new ArrayList<>();
    private List<LogWorker.Task> interrupted = List.of();
    private long commitWhenElected;
    private RoleChange role = new RoleChange(RaftRole.FOLLOWER, 0, MemberId.NONE);

    /** What a run gets from its node. */
    record Context(
            SimulatedNode node,
            SimulatedCluster cluster,
            SimulationWorld world,
            SplittableRandom random,
            NodeBugs bugs) {}

    private record Waiting(long index, LongConsumer callback) {}

    NodeRun(Context context, SimulatedDisk disk, CheckedLogStore.LogModel logModel, NodeBackend nodeBackend)
            throws IOException {
        this.context = context;
        this.node = context.node();
        this.world = context.world();
        this.logModel = logModel;
        var wal = openWal(disk, context.bugs());
        world.coverage().count(Fact.TORN_TAILS, wal.truncatedTornTail() ? 1 : 0);
        store = new CheckedLogStore(wal, logModel);
        var random = context.random();
        instance = nodeBackend.begin(startContext(random.split()));
        var state = instance.machine();
        // clocks drift by up to five per cent
        tick = TICK + random.nextLong(-TICK / 20, TICK / 20);
        log = new SimulatedWorker<>(this::later, this::diskTime, this::runLog);
        applyStep = context.bugs().applying().of(state, state.recovered());
        apply = new SimulatedWorker<>(
                this::later, this::applyTime, tasks -> unlessCrashed(() -> applyStep.run(tasks, this::handle)));
        var config = config();
        var snapshotting = new SnapshotWorker(state, config.chunkBytes());
        var snapshots = new SimulatedWorker<SnapshotWorker.Task>(
                this::later, this::workTime, tasks -> unlessCrashed(() -> snapshotting.run(tasks, this::handle)));
        var ports = ports(snapshots);
        var recovered = LogReplay.into(state.recovered(), store, applyStep::run);
        engine = newEngine(config, ports, random.split(), recovered);
        instance.connect(new DeferredConsensus(event -> later(workTime(), () -> handle(event)), engine::status));
    }

    private EnginePorts ports(SimulatedWorker<SnapshotWorker.Task> snapshots) {
        var toLog = quiet.watching(log::add);
        var toState = quiet.watching(apply::add);
        return new EnginePorts(this, toLog, toState, snapshots::add, instance.machine(), this);
    }

    private NodeBackend.StartContext startContext(SplittableRandom random) {
        return new NodeBackend.StartContext(
                node.id(),
                world,
                random,
                (nanos, action) -> later(nanos, () -> unlessCrashed(action)),
                this,
                this::term,
                this);
    }

    static Wal openWal(SimulatedDisk disk, NodeBugs bugs) throws IOException {
        return new Wal(disk.open(), SEGMENT, NEWEST, bugs.wal());
    }

    private EngineLoop newEngine(
            EngineConfig config, EnginePorts ports, SplittableRandom random, AppliedState recovered)
            throws IOException {
        var start = RaftRecovery.start(store, recovered);
        var last = start.start().index() + start.entries().size();
        world.coverage().count(Fact.ENTRIES_REPLAYED, last - instance.applied());
        return new EngineLoop(config, ports, random, start);
    }

    private EngineConfig config() {
        var bugs = context.bugs();
        var limits = context.cluster().limits();
        var raft = new RaftConfig(node.id(), 20, 2, true, true, limits);
        return EngineConfig.defaults(raft)
                .withRules(bugs.raft().apply(node.number()))
                .withSnapshots(context.cluster().chunkBytes(), limits.retainedEntries());
    }

    void begin() {
        engine.flush();
        tick();
    }

    private void tick() {
        instance.tick();
        quiet.check(engine, () -> handle(EngineEvent.TICK));
        RaftInvariants.check(engine, world.model());
        node.later(tick, NodeRun::tick);
    }

    void receive(RaftMessage message) {
        handle(new EngineEvent.Arrived(message));
        if (isLeader() && message instanceof RaftMessage.AppendAccepted) {
            RaftInvariants.checkCommit(engine, commitWhenElected);
        }
    }

    void propose(Bytes command, Consumer<RaftRefusal> refused) {
        handle(new EngineEvent.Propose(command, refused));
    }

    void propose(MembershipChange change, Bytes changeContext) {
        handle(new EngineEvent.ProposeChange(change, changeContext, 0, _ -> {}));
    }

    void readIndex(ReadCallback callback) {
        handle(new EngineEvent.ReadIndex(callback));
    }

    void transfer(MemberId to) {
        handle(new EngineEvent.TransferLeader(to, new CountedTransfer()));
    }

    void whenApplied(long index, LongConsumer callback) {
        if (instance.applied() >= index) {
            callback.accept(instance.applied());
        } else {
            waiting.add(new Waiting(index, callback));
        }
    }

    boolean isLeader() {
        return role.role() == RaftRole.LEADER;
    }

    long term() {
        return role.term();
    }

    long applied() {
        return instance.applied();
    }

    String describe() {
        var status = engine.status();
        return "%s in term %d, leader %s, committed %d, applied %d, last %d, voters %s, progress %s"
                .formatted(
                        status.role(),
                        status.term(),
                        status.leader(),
                        status.commitIndex(),
                        status.appliedIndex(),
                        status.lastIndex(),
                        status.membership().voters(),
                        status.progress());
    }

    NodeBackend.Instance instance() {
        return instance;
    }

    /**
     * Rejects waiting requests, finishes accepted work, and closes.
     *
     * @param awaitApply whether to wait for the apply thread
     */
    void stop(boolean awaitApply) throws IOException {
        engine.stop();
        new LogWorker(store).run(log.shutdownNow(), _ -> {});
        if (awaitApply) {
            applyStep.run(apply.shutdownNow(), _ -> {});
        }
        store.append(engine.raft().hardState(), List.of());
        store.sync();
        instance.machine().stopped(awaitApply);
        instance.close();
        store.close();
    }

    /** Interrupts the log thread's work at a random step, like a power loss. */
    void leaveHalfDone(SimulatedDisk disk, SplittableRandom random) {
        var tasks = interrupted.isEmpty() ? log.inProgress() : interrupted;
        InterruptedLogWrite.run(store, tasks, disk, random);
    }

    private void handle(EngineEvent event) {
        try {
            engine.handle(event);
            engine.flush();
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new InvariantViolation(Invariant.NODE_STOPPED, "n%d: %s", node.number(), e);
        }
    }

    /** A state operation may crash the process or hit a disk failure. */
    private void unlessCrashed(Runnable action) {
        try {
            action.run();
        } catch (InvariantViolation e) {
            throw e;
        } catch (RuntimeException e) {
            if (!node.crashedInState()) {
                throw new InvariantViolation(Invariant.NODE_STOPPED, "n%d: %s", node.number(), e);
            }
        }
        node.handleStateCrash();
    }

    private void later(long nanos, Runnable action) {
        node.later(nanos, live -> {
            if (live == this) {
                action.run();
            }
        });
    }

    private void runLog(List<LogWorker.Task> tasks) {
        if (node.powerGoesInThisWrite()) {
            interrupted = tasks;
            node.losePowerNow();
            return;
        }
        try {
            new LogWorker(store).run(tasks, this::handle);
        } catch (IOException _) {
            node.diskFailed();
        }
    }

    private long diskTime() {
        var random = context.random();
        return (random.nextLong(2 * VirtualScheduler.MILLI) + 1) * node.diskSlowness();
    }

    private long applyTime() {
        return workTime() * node.stateSlowness();
    }

    private long workTime() {
        return context.random().nextLong(VirtualScheduler.MILLI) + 1;
    }

    @Override
    public void send(MemberId to, RaftMessage message) {
        quiet.acted();
        RaftInvariants.check(engine, message, world.model());
        // such a response acknowledges data in the state file, not in the log
        if (!(message instanceof RaftMessage.SnapshotResponse)) {
            logModel.checkSent(message);
        }
        context.cluster().network().send(to, message);
    }

    @Override
    public void membershipChanged(Membership membership) {}

    @Override
    public void written(long value, long index) {
        context.cluster().written(node, value, index);
    }

    @Override
    public void applied(long index) {
        for (int i = 0; i < waiting.size(); ) {
            if (waiting.get(i).index() <= index) {
                waiting.remove(i).callback().accept(index);
            } else {
                i++;
            }
        }
    }

    @Override
    public void roleChanged(RoleChange change) {
        world.trace().event("n%d is %s in term %d", node.number(), change.role(), change.term());
        var won = change.role() == RaftRole.LEADER && !(isLeader() && role.term() == change.term());
        role = change;
        quiet.acted();
        if (change.role() == RaftRole.PRE_CANDIDATE || change.role() == RaftRole.CANDIDATE) {
            RaftInvariants.checkCampaign(engine);
        }
        if (won) {
            commitWhenElected = engine.status().commitIndex();
            world.model().elected(node.id(), change.term(), logModel.terms());
        }
    }

    @Override
    public void failed(String what, Throwable cause) {
        if (node.crashedInState()) {
            return;
        }
        throw new InvariantViolation(Invariant.NODE_STOPPED, "n%d: %s: %s", node.number(), what, cause);
    }

    @Override
    public void removed() {
        node.removed();
    }

    /** Counts successful leadership transfers. */
    private final class CountedTransfer implements TransferCallback {
        @Override
        public void transferred() {
            world.coverage().count(Fact.TRANSFERS_DONE);
        }

        @Override
        public void refused(RaftRefusal refusal) {}
    }
}
