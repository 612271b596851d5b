package turtlelab.node.consensus.runtime;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import turtlelab.common.base.ChangeSignal;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.StateMachine;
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
import turtlelab.node.consensus.raft.tracker.RaftDebugView;
import turtlelab.node.consensus.wal.LogStore;

/**
 * A {@link Consensus} that runs an {@link EngineLoop} on real threads: the {@link EngineThread}
 * runs Raft, {@code wal} group-commits the log (see {@link LogWriter}), {@code apply} drives the
 * state machine (see {@link Applier}), and {@code snapshot} reads and writes snapshots. They
 * communicate only through queues. A failure on any of them stops the node through the {@link
 * FatalHandler}, and nothing is acknowledged after it.
 */
public final class RaftConsensus implements Consensus, MessageSink {
    private static final int BATCH = 2_048;
    private static final int EXECUTOR_BATCH = 4_096;
    private static final long STOP_MILLIS = 5_000;

    private final EngineRuntime runtime;
    private final Dependencies deps;
    private final RaftTicker ticker;
    private final EngineInbox inbox;
    private final EngineLoop loop;
    private final LogWriter wal;
    private final Applier apply;
    private final BatchExecutor<SnapshotWorker.Task> snapshot;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean failed = new AtomicBoolean();
    private final AtomicLong arrivals = new AtomicLong();
    private final ActivityDetector detector = new ActivityDetector();
    private final ChangeSignal activity = new ChangeSignal();
    private volatile boolean stopping;
    private volatile boolean closed;
    private volatile RaftStatus status;

    /** Whether the engine has advanced since {@link #status} was taken. Engine thread only. */
    private boolean outdated;

    private RaftConsensus(EngineConfig config, EngineRuntime runtime, Dependencies deps) throws IOException {
        this.runtime = runtime;
        this.deps = deps;
        this.ticker = new RaftTicker(runtime.time(), runtime.tick());
        this.inbox = new EngineInbox(deps.thread());
        var recovered = deps.machine().recovered();
        var applyWork = new ApplyWorker(deps.machine(), recovered);
        var state = LogReplay.into(recovered, deps.store(), applyWork::run);
        var start = RaftRecovery.start(deps.store(), state);
        var logWork = new LogWorker(deps.store());
        var snapshotWork = new SnapshotWorker(deps.machine(), config.chunkBytes());
        wal = new LogWriter(logWork, runtime.time(), inbox::post, EXECUTOR_BATCH, this::fail);
        apply = new Applier(applyWork, deps.machine(), runtime.time(), inbox::post, EXECUTOR_BATCH, this::fail);
        snapshot = new BatchExecutor<>(
                "snapshot", EXECUTOR_BATCH, tasks -> snapshotWork.run(tasks, inbox::post), this::fail);
        var ports = new EnginePorts(
                deps.transport(), wal::accept, apply::accept, snapshot::submit, deps.machine(), deps.fatal());
        loop = new EngineLoop(config, ports, runtime.random(), start);
        status = loop.status();
    }

    /** The engine's dependencies, which it neither owns nor closes. */
    public record Dependencies(
            LogStore store, StateMachine machine, RaftTransport transport, FatalHandler fatal, EngineThread thread) {}

    /**
     * A debug view with its tick timing.
     *
     * @param toNextTick on the cluster clock; negative if overdue
     */
    public record Inspection(RaftDebugView view, Duration tick, Duration toNextTick) {}

    /**
     * Replays the log into the state; no thread runs before {@link #start}.
     *
     * @throws IllegalStateException if log and state are inconsistent
     */
    public static RaftConsensus open(EngineConfig config, EngineRuntime runtime, Dependencies deps) throws IOException {
        return new RaftConsensus(config, runtime, deps);
    }

    public void start() {
        wal.start();
        apply.start();
        snapshot.start();
        deps.thread().start(this::run);
    }

    @Override
    public void propose(Bytes command, Consumer<RaftRefusal> refused) {
        request(new EngineEvent.Propose(command, refused), refused);
    }

    @Override
    public void propose(MembershipChange change, Bytes context, long term, Consumer<RaftRefusal> refused) {
        request(new EngineEvent.ProposeChange(change, context, term, refused), refused);
    }

    @Override
    public void readIndex(ReadCallback callback) {
        request(new EngineEvent.ReadIndex(callback), callback::refused);
    }

    @Override
    public void transferLeadership(MemberId to, TransferCallback callback) {
        request(new EngineEvent.TransferLeader(to, callback), callback::refused);
    }

    @Override
    public boolean betweenBatches(Runnable task) {
        return !stopping && inbox.offerRequest(new EngineEvent.RunOnApply(task));
    }

    /** At most a tick old, and never with an old role. */
    @Override
    public RaftStatus status() {
        return status;
    }

    /** Inspects the engine between two events. Never completes if it is overloaded or stopping. */
    public CompletableFuture<Inspection> inspect(int entries) {
        var inspection = new CompletableFuture<Inspection>();
        inbox.offerMessage(new EngineEvent.Inspect(() -> inspection.complete(inspectNow(entries))));
        return inspection;
    }

    /** Signalled when an {@link #inspect} may show something new. */
    public ChangeSignal activity() {
        return activity;
    }

    /** Lets the election timer expire now, unless the engine is overloaded. */
    public void expireElectionTimer() {
        inbox.offerMessage(new EngineEvent.ElectionTimeout());
    }

    /** Lets the minimum election timeout pass now, unless the engine is overloaded. */
    public void advanceElectionTimer() {
        inbox.offerMessage(new EngineEvent.MinimumTimeout());
    }

    private Inspection inspectNow(int entries) {
        return new Inspection(loop.raft().debugView(entries), runtime.tick(), ticker.toNextTick());
    }

    @Override
    public void received(RaftMessage message) {
        inbox.offerMessage(new EngineEvent.Arrived(message));
        arrivals.incrementAndGet();
    }

    /** The number of peer messages so far. A later {@link #inspect} sees their effects. */
    public long arrivals() {
        return arrivals.get();
    }

    @Override
    public void unreachable(MemberId member) {
        inbox.offerMessage(new EngineEvent.Unreachable(member));
    }

    /** Transfers leadership if this node is the leader, waits up to the timeout, and closes. */
    public void transferAndClose(Duration timeout) throws InterruptedException, IOException {
        var transferee = transferee();
        if (transferee.isPresent()) {
            var moved = new CompletableFuture<Boolean>();
            transferLeadership(transferee.get(), new TransferOutcome(moved));
            try {
                moved.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException _) {
                // A failed transfer only costs the other members an election timeout.
            }
        }
        close();
    }

    /** Stops gracefully: accepted work is written and applied, and pending requests are failed. */
    @Override
    public void close() throws IOException {
        stopping = true;
        inbox.wake();
        boolean quiescent = false;
        try {
            boolean raftStopped = ended.await(STOP_MILLIS, TimeUnit.MILLISECONDS);
            boolean written = wal.stop(STOP_MILLIS);
            boolean applied = apply.stop(STOP_MILLIS);
            snapshot.stop(STOP_MILLIS);
            quiescent = raftStopped && applied && !failed.get();
            if (raftStopped && written && !failed.get()) {
                deps.store().append(loop.raft().hardState(), List.of());
                deps.store().sync();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            closed = true;
            deps.machine().stopped(quiescent);
        }
    }

    private void request(EngineEvent event, Consumer<RaftRefusal> refused) {
        if (stopping) {
            refused.accept(RaftRefusal.STOPPED);
        } else if (!inbox.offerRequest(event)) {
            refused.accept(RaftRefusal.OVERLOADED);
        }
    }

    private void run() {
        try {
            var events = new ArrayList<EngineEvent>();
            ticker.start();
            while (!stopping) {
                runOnce(events);
            }
            inbox.drain(events, Integer.MAX_VALUE);
            events.forEach(loop::refuse);
            loop.stop();
        } catch (Throwable e) {
            fail("raft", e);
        } finally {
            ended.countDown();
        }
    }

    /** Handles due ticks, then queued events, or sleeps if there are none. */
    private void runOnce(List<EngineEvent> events) throws IOException {
        int ticks = ticker.due();
        for (int i = 0; i < ticks; i++) {
            loop.handle(EngineEvent.TICK);
        }
        boolean isSlowed = runtime.time().isSlowed();
        if (ticks > 0) {
            boolean hasNewRole = flush();
            publish();
            if (detector.onTicks(ticks, loop.isLeader()) || hasNewRole || isSlowed) {
                activity.signal();
            }
        }
        inbox.drain(events, BATCH);
        if (events.isEmpty()) {
            inbox.await(ticker.sleepNanos(outdated ? 1 : loop.ticksUntilDue()));
            return;
        }
        boolean isActive = detector.onEvents(events, status.term(), isSlowed);
        events.forEach(loop::handle);
        events.clear();
        outdated = true;
        boolean hasNewRole = flush();
        // Do not wait for the next tick to publish in slow motion, or if an idle node would have to wake for it.
        if (hasNewRole || ticks > 1 || isSlowed || !isActive) {
            publish();
        }
        if (isActive || hasNewRole) {
            activity.signal();
        }
    }

    private void publish() {
        status = loop.status();
        outdated = false;
    }

    /**
     * Returns whether role, term or leader changed. Messages are sent first, to overlap with the
     * disk write; entries are applied last, since an acknowledgement may be waiting for the disk.
     */
    private boolean flush() throws IOException {
        boolean changed = loop.flush();
        deps.thread().runPending();
        wal.dispatch(inbox.isEmpty());
        apply.dispatch(inbox.isEmpty());
        return changed;
    }

    /** Reports the first failure. Failures of threads that outlive {@link #close} are ignored. */
    private void fail(String thread, Throwable cause) {
        if (closed) {
            return;
        }
        stopping = true;
        inbox.wake();
        if (failed.compareAndSet(false, true)) {
            deps.fatal().failed("the thread " + thread + " failed", cause);
        }
    }

    /** The active voter with the highest match index, if this node is the leader. */
    private Optional<MemberId> transferee() {
        var now = status;
        return now.progress().entrySet().stream()
                .filter(peer -> now.membership().isVoter(peer.getKey()))
                .filter(peer -> peer.getValue().recentlyActive())
                .max(Comparator.comparingLong(peer -> peer.getValue().matchIndex()))
                .map(Map.Entry::getKey);
    }

    private record TransferOutcome(CompletableFuture<Boolean> moved) implements TransferCallback {
        @Override
        public void transferred() {
            moved.complete(true);
        }

        @Override
        public void refused(RaftRefusal refusal) {
            moved.complete(false);
        }
    }
}
