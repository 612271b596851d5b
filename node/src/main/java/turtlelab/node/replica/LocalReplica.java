package turtlelab.node.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.work.Beat;
import turtlelab.node.base.work.Crew;
import turtlelab.node.base.work.Threads;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.SnapshotMark;
import turtlelab.node.consensus.SnapshotReader;
import turtlelab.node.consensus.SnapshotWriter;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.Status;
import turtlelab.node.replica.upkeep.OutsideHeap;
import turtlelab.node.replica.upkeep.SpaceGuard;
import turtlelab.node.replica.upkeep.StoreUpkeep;
import turtlelab.node.replica.upkeep.Upkeep;
import turtlelab.node.replica.wire.CommandCodec;
import turtlelab.node.replica.wire.ProposalId;
import turtlelab.node.state.AnswerRoom;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.Result;
import turtlelab.node.state.State;
import turtlelab.node.state.StateView;
import turtlelab.node.state.kv.KvStore;
import turtlelab.node.storage.ImageReader;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.Unfinished;

/**
 * The link between consensus and state on one member. As a {@link Replica} it gives every command an ID and returns the result of this member's own apply to the proposer. As a {@link StateMachine} it applies entries; at the end of a batch it publishes the state and completes the proposals, and writes to disk afterwards. <p>Lifecycle: {@link #open}, start the engine with it, {@link #connect}; to shut down, stop the engine first, then {@link #close}.
 */
public final class LocalReplica implements Replica, StateMachine, AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(100);

    private final ReplicaSettings settings;
    private final StateKeeper keeper;
    private final CurrentState state;
    private final Leadership leadership;
    private final Answers answers;
    private final Proposals proposals;
    private final ReadPoints readPoints;
    private final StoreUpkeep upkeep;
    private final SpaceGuard space;
    private final Beat timer;
    private final AtomicLong sequence;
    private final V2News v2News = new V2News();
    private final ApplyFigures applying;
    private final AppliedState recovered;

    // Confined to the apply thread.
    private final List<Runnable> batch = new ArrayList<>();
    private AppliedState applied;
    private boolean closed;
    private volatile boolean halfApplied;

    private volatile Consumer<Command.LogIn> logins = _ -> {};

    private LocalReplica(ReplicaSettings settings, Storage storage, Crew crew) throws IOException {
        var time = settings.time();
        this.settings = settings;
        this.keeper = new StateKeeper(storage, crew, time, settings.fatal());
        this.answers = new Answers(crew);
        var bounds =
                new KvStore.Bounds(
                        this::writePart, ReplicaSettings.MOST_ANSWER_BYTES, new OutsideHeap());
        this.state = new CurrentState(State.open(storage, bounds));
        this.applying = new ApplyFigures(time);
        this.leadership = new Leadership(time.ofCluster());
        this.proposals = new Proposals(settings.self(), leadership, answers);
        this.readPoints = new ReadPoints(leadership, answers, settings.requestTimeout().toNanos());
        // IDs must differ from those that this member proposed before a restart.
        this.sequence = new AtomicLong(time.now().toEpochMilli() << 20);
        var access = new Room(this, keeper, state, leadership);
        this.upkeep = new StoreUpkeep(access, crew, time);
        this.space = new SpaceGuard(settings.self(), settings.limits(), access, this::execute);
        this.recovered = Images.appliedState(storage.mark());
        this.applied = recovered;
        state.get().membersAre(Images.places(applied.membership()));
        state.get().publish(applied.index());
        readPoints.appliedUpTo(applied.index());
        this.timer = crew.beat("replica-timer", TICK, this::tick);
    }

    private void tick() {
        proposals.tick();
        readPoints.tick();
        upkeep.tick();
        space.tick();
    }

    /** Takes over a storage, which it closes at the end. */
    public static LocalReplica open(ReplicaSettings settings, Storage storage) throws IOException {
        return open(settings, storage, Threads.REAL);
    }

    /**
 * The same with a custom factory for the background workers.
 */
    public static LocalReplica open(ReplicaSettings settings, Storage storage, Crew crew)
            throws IOException {
        return new LocalReplica(settings, storage, crew);
    }

    /** From now on proposals go to this engine, which drives this state machine. */
    public void connect(Consensus engine) {
        leadership.connect(engine);
        timer.wake();
    }

    /**
 * Adds a listener for changes of role, term or leader. Engine thread; it must not block.
 */
    public void onRoleChange(Consumer<RoleChange> listener) {
        leadership.listen(listener);
    }

    @Override
    public void onPublication(Runnable bell) {
        state.onPublication(bell);
    }

    /**
 * Sets the listener for logins, which runs on the apply thread.
 */
    public void onLogin(Consumer<Command.LogIn> listener) {
        logins = listener;
    }

    /** Completes when this member has applied the entry at a position of the log. */
    public CompletableFuture<Outcome.ReadPoint> awaitApplied(long index) {
        return readPoints.applied(index);
    }

    /** How long a request may take before it is answered as timed out. */
    public Duration requestTimeout() {
        return settings.requestTimeout();
    }

    /** Counters since the start. */
    public ReplicaMetrics metrics() {
        return new ReplicaMetrics(
                proposals.underWay(),
                proposals.failures(),
                leadership.leadersSeen(),
                keeper.commits(),
                keeper.syncs(),
                applying.now(),
                readPoints.figures());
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
    public CompletableFuture<Outcome> execute(Command command, AnswerRoom room) {
        var refusal = Proposals.neverRight(command);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refused(refusal.get()));
        }
        var full = space.refusal(command);
        return full.isPresent() ? full.get().thenApply(this::refused) : propose(command, room);
    }

    private CompletableFuture<Outcome> propose(Command command, AnswerRoom room) {
        var id = nextId();
        var encoded = CommandCodec.encode(id, command);
        if (encoded.length() > settings.mostBytesOf(command)) {
            return CompletableFuture.completedFuture(refused(Rejection.REQUEST_TOO_LARGE));
        }
        var future = new CompletableFuture<Outcome>();
        var body = new Pending.Body.OfCommand(encoded, room, future);
        proposals.submit(id.sequence(), new Pending(body, settings.deadline()));
        return future;
    }

    @Override
    public CompletableFuture<Outcome.Change> changeInTerm(MembershipChange change, long term) {
        var id = nextId();
        var future = new CompletableFuture<Outcome.Change>();
        var body = new Pending.Body.OfChange(change, id.encoded(), term, future);
        proposals.submit(id.sequence(), new Pending(body, settings.deadline()));
        return future;
    }

    @Override
    public CompletableFuture<Outcome.ReadPoint> readPoint() {
        return readPoints.next();
    }

    @Override
    public boolean hasCaughtUp() {
        return readPoints.wasAnyConfirmed();
    }

    @Override
    public CompletableFuture<Optional<Refusal>> transferLeadership(MemberId to) {
        return leadership.transfer(to, answers, settings.requestTimeout());
    }

    @Override
    public StateView state() {
        return state;
    }

    @Override
    public Status status() {
        var engine = leadership.consensus();
        return engine == null ? Images.notStarted(settings.self(), recovered) : engine.status();
    }

    @Override
    public Upkeep upkeep() {
        return upkeep;
    }

    @Override
    public void onV2(V2Listener listener) {
        v2News.listen(listener);
    }

    @Override
    public AppliedState recovered() {
        return recovered;
    }

    @Override
    public boolean isQuick(Entry entry) {
        return entry.kind() == EntryKind.COMMAND
                && CommandCodec.isPut(entry.data())
                && !keeper.isCommitDue(entry.index());
    }

    @Override
    public void apply(Entry entry) {
        if (entry.kind() == EntryKind.COMMAND) {
            applyCommand(entry);
        }
        applied = new AppliedState(entry.position(), applied.membership());
    }

    /**
 * {@link #applied} refers to the previous entry until this one is done.
 */
    private void applyCommand(Entry entry) {
        var proposal = Proposals.decode(entry);
        var told = proposals.roomOf(proposal.id());
        var command = proposal.command();
        var result = applying.timed(() -> state.get().apply(command, entry.term(), told));
        v2News.note(result);
        if (command instanceof Command.LogIn login) {
            logins.accept(login);
        }
        upkeep.cut(command, entry.index()).ifPresent(batch::add);
        if (proposals.applied(proposal.id()) instanceof Pending.Body.OfCommand(_, _, var future)) {
            var outcome = new Outcome.Applied(result, entry.index(), entry.term());
            batch.add(() -> future.complete(outcome));
        }
    }

    @Override
    public void changeMembership(Entry entry, AppliedChange change, Membership after) {
        applied = new AppliedState(entry.position(), after);
        if (change.refusal().isEmpty()) {
            state.get().membersAre(Images.places(after));
            state.get()
                    .countMembershipChange(
                            change.change() instanceof MembershipChange.Remove ? 2 : 1);
        }
        proposals.changed(change, after).ifPresent(batch::add);
    }

    @Override
    public void endOfBatch() {
        state.publish(applied.index());
        v2News.tell();
        if (!batch.isEmpty()) {
            applying.answered(batch.size());
            answers.giveAll(List.copyOf(batch));
            batch.clear();
        }
        readPoints.appliedUpTo(applied.index());
        if (keeper.isCommitDue(applied.index())) {
            commit();
        }
    }

    @Override
    public long durableIndex() {
        return keeper.durableIndex();
    }

    @Override
    public SnapshotReader capture() {
        return Images.reader(new SnapshotMark(applied.position(), applied.membership()), image());
    }

    ImageReader image() {
        state.get().save();
        return applying.timed(keeper.storage().image(Images.mark(applied)));
    }

    @Override
    public SnapshotWriter receive(SnapshotMark mark) throws IOException {
        return Images.writer(mark, keeper.storage(), applying.reception(this::install));
    }

    @Override
    public void roleChanged(RoleChange change) {
        leadership.changed(change);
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
        upkeep.close();
        proposals.close();
        readPoints.close();
        answers.close();
        if (halfApplied) {
            keeper.abandon();
        } else {
            commit();
            keeper.close();
        }
    }

    /**
 * Flushes in the middle of a large command.
 */
    private void writePart(Unfinished command) {
        state.get().save();
        keeper.storage().commitPart(Images.mark(applied), command);
    }

    /**
 * Commits the applied state with its log position and membership. Apply thread.
 */
    void commit() {
        state.get().save();
        keeper.commit(Images.mark(applied));
    }

    /**
 * Commits, and reclaims the file's free space. Apply thread.
 */
    void shrink() {
        state.get().save();
        keeper.storage().shrink(Images.mark(applied));
    }

    /** Apply thread, while nothing is applied. */
    private void install(SnapshotMark mark, Storage next) {
        var image = state.get().successor(next);
        applied = new AppliedState(mark.position(), mark.membership());
        image.membersAre(Images.places(applied.membership()));
        image.publish(applied.index());
        state.replace(image);
        keeper.replace(next);
        v2News.replaced();
        readPoints.appliedUpTo(applied.index());
    }

    private Outcome refused(Rejection rejection) {
        return new Outcome.Applied(new Result.Refused(rejection), state.appliedIndex(), 0);
    }

    private ProposalId nextId() {
        return new ProposalId(settings.self(), sequence.incrementAndGet());
    }
}
