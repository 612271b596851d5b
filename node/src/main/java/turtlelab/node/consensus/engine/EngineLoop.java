package turtlelab.node.consensus.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.raft.Raft;
import turtlelab.node.consensus.raft.RaftInitialState;
import turtlelab.node.consensus.raft.RaftInput;
import turtlelab.node.consensus.raft.Ready;

/**
 * The event loop of one {@link Raft}: events in, tasks out. It has no thread, clock or randomness
 * of its own, so the simulator drives the very same class. {@link #handle} any number of events,
 * then {@link #flush}: everything between two flushes is one batch on disk and on the wire. Not
 * thread-safe.
 */
public final class EngineLoop {
    private static final int RUN_SHIFT = 40;

    private final EngineConfig config;
    private final EnginePorts ports;
    private final Raft raft;
    private final PersistGate gate = new PersistGate();
    private final PendingRequests requests = new PendingRequests();
    private final SnapshotTransfers snapshots;
    private final CatchUpTracker catchUps;
    private final List<Long> proposedSinceFlush = new ArrayList<>();
    private List<Bytes> commands = new ArrayList<>();
    private List<Consumer<RaftRefusal>> proposers = new ArrayList<>();
    private long commandBytes;
    private long lastId;
    private long released;
    private long durable;
    private Membership membership;

    /** Whether the core got snapshot input after the last flush had collected its output. */
    private boolean hasLateInput;

    /**
     * @param random seeds the request IDs, so it must differ each time the node starts
     */
    public EngineLoop(EngineConfig config, EnginePorts ports, RandomGenerator random, RaftInitialState start) {
        this.config = config;
        this.ports = ports;
        this.lastId = random.nextLong() << RUN_SHIFT;
        this.raft = new Raft(config.raft(), config.rules(), random, start);
        this.snapshots = new SnapshotTransfers(config, ports, raft::step);
        this.catchUps = new CatchUpTracker(config, ports, raft);
        this.membership = start.applied().membership();
        if (!membership.members().isEmpty()) {
            ports.transport().membershipChanged(membership);
        }
    }

    /** Handles one event. */
    public void handle(EngineEvent event) {
        if (event instanceof EngineEvent.Propose propose) {
            addToBatch(propose);
            return;
        }
        proposeBatch();
        switch (event) {
            case EngineEvent.Tick _ -> {
                raft.step(RaftInput.TICK);
                snapshots.tick();
                catchUps.tick();
            }
            case EngineEvent.ElectionTimeout _ -> raft.step(new RaftInput.ElectionTimeout());
            case EngineEvent.MinimumTimeout _ -> raft.step(new RaftInput.MinimumTimeout());
            case EngineEvent.Arrived(var message) -> received(message);
            case EngineEvent.Unreachable(var member) -> raft.step(new RaftInput.PeerUnreachable(member));
            case EngineEvent.Propose _ -> {}
            case EngineEvent.ProposeChange propose -> propose(propose);
            case EngineEvent.ReadIndex(var callback) -> {
                requests.read(++lastId, callback);
                raft.step(new RaftInput.ReadRequested(lastId));
            }
            case EngineEvent.TransferLeader(var to, var callback) -> {
                requests.transfer(++lastId, callback);
                raft.step(new RaftInput.TransferRequested(lastId, to));
            }
            case EngineEvent.RunOnApply(var action) -> ports.apply().accept(new ApplyWorker.Task.Run(action));
            case EngineEvent.Inspect(var observer) -> observer.run();
            case EngineEvent.Persisted(var task) -> {
                gate.persisted(task);
                raft.step(new RaftInput.Persisted(task));
            }
            case EngineEvent.Applied applied -> applied(applied);
            case EngineEvent.Captured captured -> captured(captured);
            case EngineEvent.EntriesRead read -> catchUps.read(read);
            case EngineEvent.ChunkRead chunk -> snapshots.read(chunk);
            case EngineEvent.Opened opened -> snapshots.opened(opened);
            case EngineEvent.ChunkWritten written -> snapshots.written(written);
            case EngineEvent.Installed installed -> {
                snapshots.installed(installed);
                updateTransport(raft.status().membership());
            }
            case EngineEvent.TransferFailed failed -> snapshots.failed(failed);
        }
    }

    /**
     * Dispatches all output of the events since the last flush.
     *
     * @return whether role, term or leader changed
     */
    public boolean flush() {
        proposeBatch();
        var ready = raft.ready();
        for (var task : ready.disk()) {
            gate.submitted(task.number());
            ports.log().accept(new LogWorker.Task.Persist(task));
        }
        ready.immediate().forEach(this::send);
        ready.afterPersist().forEach(gate::hold);
        gate.release().forEach(this::send);
        if (!ready.committed().isEmpty()) {
            ports.apply().accept(new ApplyWorker.Task.Apply(ready.committed()));
        }
        roleChanged(ready);
        completeRequests(ready);
        for (var peer : ready.snapshotsWanted()) {
            if (!catchUps.tryBackfill(peer, ++lastId)) {
                snapshots.wanted(peer, lastId);
            }
        }
        catchUps.advance(ready.committed());
        ready.snapshotTraffic().forEach(snapshots::received);
        hasLateInput = !ready.snapshotTraffic().isEmpty();
        var inconsistency = ready.inconsistency();
        if (inconsistency != null) {
            ports.fatal().peerInconsistent(inconsistency);
        }
        if (ready.removed()) {
            ports.fatal().removed();
        }
        return ready.roleChange() != null;
    }

    /**
     * The number of ticks until a timer may fire; 1 is the next. Earlier ticks may be delivered
     * late, as long as they come before any other event. Valid after a {@link #flush}.
     */
    public int ticksUntilDue() {
        return snapshots.isIdle() && catchUps.isIdle() && !hasLateInput ? raft.ticksUntilDue() : 1;
    }

    public RaftStatus status() {
        return raft.status();
    }

    public boolean isLeader() {
        return raft.isLeader();
    }

    /** The core, for the simulator's checks. */
    public Raft raft() {
        return raft;
    }

    /** Fails all pending requests, at shutdown. */
    public void stop() {
        proposers.forEach(proposer -> proposer.accept(RaftRefusal.STOPPED));
        proposers.clear();
        requests.refuseAll(RaftRefusal.STOPPED);
    }

    /** Fails an event that was still queued at shutdown. */
    public void refuse(EngineEvent event) {
        switch (event) {
            case EngineEvent.Propose(var _, var refused) -> refused.accept(RaftRefusal.STOPPED);
            case EngineEvent.ProposeChange(var _, var _, var _, var refused) -> refused.accept(RaftRefusal.STOPPED);
            case EngineEvent.ReadIndex(var callback) -> callback.refused(RaftRefusal.STOPPED);
            case EngineEvent.TransferLeader(var _, var callback) -> callback.refused(RaftRefusal.STOPPED);
            default -> {}
        }
    }

    private void received(RaftMessage message) {
        raft.step(new RaftInput.Received(message));
        if (message instanceof RaftMessage.AppendRefused refused) {
            catchUps.refused(refused);
        }
    }

    private void captured(EngineEvent.Captured captured) {
        var position = captured.reader().metadata().position();
        snapshots.captured(captured).ifPresent(to -> catchUps.begin(to, position));
    }

    private void send(RaftMessage message) {
        ports.transport().send(message.to(), message);
    }

    private void addToBatch(EngineEvent.Propose propose) {
        if (commandBytes > 0
                && commandBytes + propose.command().length()
                        > config.raft().limits().appendBytes()) {
            proposeBatch();
        }
        commands.add(propose.command());
        proposers.add(propose.refused());
        commandBytes += propose.command().length();
    }

    private void proposeBatch() {
        if (commands.isEmpty()) {
            return;
        }
        var proposal = new RaftInput.Proposed(++lastId, commands);
        requests.proposal(lastId, proposers);
        proposedSinceFlush.add(lastId);
        commands = new ArrayList<>();
        proposers = new ArrayList<>();
        commandBytes = 0;
        raft.step(proposal);
    }

    private void propose(EngineEvent.ProposeChange propose) {
        if (propose.term() != 0 && !(raft.isLeader() && raft.hardState().term() == propose.term())) {
            propose.refused().accept(RaftRefusal.NOT_LEADER);
            return;
        }
        requests.proposal(++lastId, List.of(propose.refused()));
        proposedSinceFlush.add(lastId);
        raft.step(new RaftInput.ChangeProposed(lastId, propose.change(), propose.context()));
    }

    private void applied(EngineEvent.Applied applied) {
        raft.step(new RaftInput.Applied(applied.upTo(), applied.membership()));
        updateTransport(applied.membership());
        catchUps.applied(applied.upTo());
        release(applied);
    }

    /**
     * The log on disk keeps what is not durable in state, and a tail no longer than in memory. It
     * is shortened whenever the state was synced, whether many entries came since or a few large.
     */
    private void release(EngineEvent.Applied applied) {
        long tail = applied.upTo() - config.keptInLog();
        long unneeded = Math.min(
                catchUps.maxReleasable(), Math.max(tail, raft.log().start().index()));
        long upTo = Math.min(applied.durable(), unneeded);
        if (applied.durable() > durable && upTo > released) {
            released = upTo;
            ports.log().accept(new LogWorker.Task.Release(upTo));
        }
        durable = applied.durable();
    }

    private void updateTransport(Membership now) {
        if (!now.equals(membership)) {
            membership = now;
            ports.transport().membershipChanged(now);
        }
    }

    private void roleChanged(Ready ready) {
        var change = ready.roleChange();
        if (change != null) {
            snapshots.setLeaderTerm(change.role() == RaftRole.LEADER ? change.term() : 0);
            catchUps.clear();
            ports.machine().roleChanged(change);
        }
    }

    private void completeRequests(Ready ready) {
        requests.complete(ready.results());
        if (raft.isLeader()) {
            proposedSinceFlush.forEach(requests::accepted);
        }
        proposedSinceFlush.clear();
    }
}
