package turtlelab.node.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.concurrent.PeriodicTask;
import turtlelab.node.base.concurrent.ThreadWorkerFactory;
import turtlelab.node.base.concurrent.WorkerFactory;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.maintenance.DirectMemory;
import turtlelab.node.replica.maintenance.Maintenance;
import turtlelab.node.replica.maintenance.StoreMaintenance;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.StateView;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.storage.StateSnapshotReader;
import turtlelab.node.storage.Storage;

/**
 * The link between consensus and state on one member. As a {@link Replica} it gives every command
 * an ID and returns the result of this member's own apply to the proposer. As a {@link
 * StateMachine} it applies entries; at the end of a batch it publishes the state and completes the
 * proposals, and writes to disk afterwards.
 *
 * <p>Lifecycle: {@link #open}, start the engine with it, {@link #connect}; to shut down, stop the
 * engine first, then {@link #close}.
 */
public final class LocalReplica implements Replica, StateMachine, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalReplica.class);

    private static final Duration TICK = Duration.ofMillis(100);

    private final ReplicaSettings settings;
    private final CommitScheduler commits;
    private final CurrentState state;
    private final LeaderTracker leaderTracker;
    private final CompletionExecutor completions;
    private final ProposalTracker tracker;
    private final ReadIndexBatcher reads;
    private final StoreMaintenance maintenance;
    private final CommandAdmission admission;
    private final KvStore.Limits limits;
    private final PeriodicTask timer;
    private final Proposer proposer;
    private final V2EventPublisher v2Events = new V2EventPublisher();
    private final ApplyMetrics applyMetrics;
    private final AppliedState recovered;

    // Confined to the apply thread.
    private final List<Runnable> batch = new ArrayList<>();
    private AppliedState applied;
    private boolean closed;
    private volatile boolean halfApplied;

    private volatile Consumer<Command.LogIn> logins = _ -> {};

    private LocalReplica(ReplicaSettings settings, Storage storage, WorkerFactory workers) throws IOException {
        var time = settings.time();
        this.settings = settings;
        this.commits = new CommitScheduler(storage, workers, time, settings.fatal());
        this.completions = new CompletionExecutor(workers);
        this.limits = new KvStore.Limits(ReplicaSettings.MAX_RESPONSE_BYTES, new DirectMemory());
        this.recovered = SnapshotConversions.appliedState(storage.metadata());
        this.applied = recovered;
        this.state = new CurrentState(load(storage));
        this.applyMetrics = new ApplyMetrics(time, settings.slowApply());
        this.leaderTracker = new LeaderTracker(time.ofCluster());
        this.tracker = new ProposalTracker(settings.self(), leaderTracker, completions);
        this.reads = new ReadIndexBatcher(
                leaderTracker, completions, settings.requestTimeout().toNanos());
        this.proposer = new Proposer(settings, tracker, state);
        var access = new ReplicaMaintenanceAccess(this, commits, state, leaderTracker);
        this.maintenance = new StoreMaintenance(access, workers, time);
        this.admission = new CommandAdmission(settings, proposer, access);
        reads.appliedUpTo(applied.index());
        this.timer = workers.periodic("replica-timer", TICK, this::tick);
    }

    private void tick() {
        tracker.tick();
        reads.tick();
        if (!state.isLoading()) {
            maintenance.tick();
            admission.tick();
        }
    }

    /** Takes over a storage, which it closes at the end. */
    public static LocalReplica open(ReplicaSettings settings, Storage storage) throws IOException {
        return open(settings, storage, ThreadWorkerFactory.INSTANCE);
    }

    /** The same with a custom factory for the background workers. */
    public static LocalReplica open(ReplicaSettings settings, Storage storage, WorkerFactory workers)
            throws IOException {
        return new LocalReplica(settings, storage, workers);
    }

    /** From now on proposals go to this engine, which drives this state machine. */
    public void connect(Consensus engine) {
        leaderTracker.connect(engine);
        timer.wake();
    }

    /** Adds a listener for changes of role, term or leader. Engine thread; it must not block. */
    public void onRoleChange(Consumer<RoleChange> listener) {
        leaderTracker.listen(listener);
    }

    @Override
    public void onPublication(Runnable listener) {
        state.onPublication(listener);
    }

    /** Sets the listener for logins, which runs on the apply thread. */
    public void onLogin(Consumer<Command.LogIn> listener) {
        logins = listener;
    }

    /** Completes when this member has applied the entry at a position of the log. */
    public CompletableFuture<Outcome.ReadIndex> awaitApplied(long index) {
        return reads.applied(index);
    }

    /** How long a request may take before it is answered as timed out. */
    public Duration requestTimeout() {
        return settings.requestTimeout();
    }

    /** Counters since the start. */
    public ReplicaMetrics metrics() {
        return new ReplicaMetrics(
                tracker.pendingCount(),
                tracker.failures(),
                leaderTracker.leadersSeen(),
                commits.commits(),
                commits.syncs(),
                applyMetrics.now(),
                reads.metrics());
    }

    @Override
    public MemberId self() {
        return settings.self();
    }

    @Override
    public ClusterId clusterId() {
        return settings.cluster();
    }

    @Override
    public CompletableFuture<Outcome> execute(Command command, ResponseBudget budget) {
        return admission.execute(command, budget);
    }

    @Override
    public CompletableFuture<Outcome.Change> changeInTerm(MembershipChange change, long term) {
        return proposer.proposeChange(change, term);
    }

    @Override
    public CompletableFuture<Outcome.ReadIndex> readIndex() {
        return reads.next();
    }

    @Override
    public Runnable startReadTimer(Operation read) {
        return applyMetrics.startReadTimer(read);
    }

    @Override
    public boolean hasCaughtUp() {
        return reads.wasAnyConfirmed();
    }

    @Override
    public CompletableFuture<Optional<RaftRefusal>> transferLeadership(MemberId to) {
        return leaderTracker.transfer(to, completions, settings.requestTimeout());
    }

    @Override
    public StateView state() {
        return state;
    }

    @Override
    public RaftStatus status() {
        var engine = leaderTracker.consensus();
        return engine == null ? SnapshotConversions.notStarted(settings.self(), recovered) : engine.status();
    }

    @Override
    public Maintenance maintenance() {
        return maintenance;
    }

    @Override
    public void onV2(V2Listener listener) {
        v2Events.listen(listener);
    }

    @Override
    public AppliedState recovered() {
        return recovered;
    }

    @Override
    public boolean isQuick(RaftEntry entry) {
        return entry.kind() == EntryKind.COMMAND
                && CommandCodec.isPut(entry.data())
                && !commits.isCommitDue(entry.index());
    }

    @Override
    public void apply(RaftEntry entry) {
        if (entry.kind() == EntryKind.COMMAND) {
            applyCommand(entry);
        }
        applied = new AppliedState(entry.position(), applied.membership());
        if (commits.isOverdue(state.get().unsavedBytes())) {
            commit();
        }
    }

    /** {@link #applied} refers to the previous entry until this one is done. */
    private void applyCommand(RaftEntry entry) {
        var proposal = ProposalTracker.decode(entry);
        var budget = tracker.budgetOf(proposal.id());
        var command = proposal.command();
        var result = applyMetrics.timed(command, () -> state.get().apply(command, entry.term(), budget));
        v2Events.add(result);
        if (command instanceof Command.DisarmAlarm && result instanceof ApplyResult.Alarmed(var alarms)) {
            // As etcd does. A lab's incident timeline reads this line.
            alarms.forEach(it -> LOG.info("alarm disarmed: {} of {}", it.alarm(), it.member()));
        }
        if (command instanceof Command.LogIn login) {
            logins.accept(login);
        }
        maintenance.checkpoint(command, entry.index()).ifPresent(batch::add);
        if (tracker.applied(proposal.id()) instanceof PendingProposal.Body.OfCommand(var _, var _, var future)) {
            var outcome = new Outcome.Applied(result, entry.index(), entry.term());
            batch.add(() -> future.complete(outcome));
        }
    }

    @Override
    public void changeMembership(RaftEntry entry, AppliedChange change, Membership after) {
        applied = new AppliedState(entry.position(), after);
        if (change.refusal().isEmpty()) {
            state.get().setMembers(SnapshotConversions.members(after));
            state.get().countMembershipChange(change.change() instanceof MembershipChange.Remove ? 2 : 1);
        }
        tracker.changed(change, after).ifPresent(batch::add);
    }

    @Override
    public void endOfBatch() {
        state.publish(applied.index());
        v2Events.publish();
        if (!batch.isEmpty()) {
            applyMetrics.completed(batch.size());
            completions.executeAll(List.copyOf(batch));
            batch.clear();
        }
        reads.appliedUpTo(applied.index());
        if (commits.isCommitDue(applied.index())) {
            commit();
        }
    }

    @Override
    public long durableIndex() {
        return commits.durableIndex();
    }

    @Override
    public RaftSnapshotReader capture() {
        return SnapshotConversions.reader(new RaftSnapshotMeta(applied.position(), applied.membership()), snapshot());
    }

    StateSnapshotReader snapshot() {
        state.get().save();
        return applyMetrics.timed(commits.storage().snapshot(SnapshotConversions.mark(applied)));
    }

    @Override
    public RaftSnapshotWriter receive(RaftSnapshotMeta mark) throws IOException {
        return SnapshotConversions.writer(mark, commits.storage(), applyMetrics.receiver(this::install));
    }

    @Override
    public void roleChanged(RoleChange change) {
        leaderTracker.changed(change);
        timer.wake();
    }

    @Override
    public void stopped(boolean atRest) {
        halfApplied = !atRest;
    }

    /**
     * Rejects new requests, fails pending ones and syncs the state. The engine must have stopped.
     */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        timer.close();
        admission.close();
        maintenance.close();
        tracker.close();
        reads.close();
        completions.close();
        if (halfApplied) {
            commits.abandon();
        } else {
            commit();
            commits.close();
        }
    }

    /** Commits the applied state with its log position and membership. Apply thread. */
    void commit() {
        state.get().save();
        commits.commit(SnapshotConversions.mark(applied));
    }

    /** Commits, and reclaims the file's free space. Apply thread. */
    void shrink() {
        state.get().save();
        commits.storage().shrink(SnapshotConversions.mark(applied));
    }

    /** Apply thread, while nothing is applied. */
    private void install(RaftSnapshotMeta mark, Storage next) {
        applied = new AppliedState(mark.position(), mark.membership());
        state.replace(() -> {
            commits.replace(next);
            return load(next);
        });
        v2Events.replaced();
        reads.appliedUpTo(applied.index());
    }

    private ReplicatedState load(Storage storage) {
        var monitor = new LoadMonitor(settings.time(), ReplicatedState.countRows(storage));
        var loaded = ReplicatedState.open(storage, limits, monitor);
        monitor.finish();
        loaded.setMembers(SnapshotConversions.members(applied.membership()));
        loaded.publish(applied.index());
        return loaded;
    }
}
