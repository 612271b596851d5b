package turtlelab.node.consensus.threads;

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
import java.util.function.Consumer;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.Status;
import turtlelab.node.consensus.engine.ApplyWork;
import turtlelab.node.consensus.engine.EngineConfig;
import turtlelab.node.consensus.engine.EngineLoop;
import turtlelab.node.consensus.engine.EnginePorts;
import turtlelab.node.consensus.engine.Event;
import turtlelab.node.consensus.engine.LogWork;
import turtlelab.node.consensus.engine.Recovery;
import turtlelab.node.consensus.engine.Replay;
import turtlelab.node.consensus.engine.SnapshotWork;
import turtlelab.node.consensus.engine.Transport;
import turtlelab.node.consensus.log.LogStore;
import turtlelab.node.consensus.raft.tally.Glimpse;

/**
 * A {@link Consensus} that runs an {@link EngineLoop} on real threads: the {@link EngineThread} runs Raft, {@code wal} group-commits the log (see {@link LogWriter}), {@code apply} drives the state machine (see {@link Applier}), and {@code snapshot} reads and writes snapshots. They communicate only through queues. A failure on any of them stops the node through the {@link FatalHandler}, and nothing is acknowledged after it.
 */
public final class RaftConsensus implements Consensus, MessageSink {
    private static final int BATCH = 2_048;
    private static final int LANE_BATCH = 4_096;
    private static final long STOP_MILLIS = 5_000;

    private final Clockwork clockwork;
    private final Parts parts;
    private final Metronome metronome;
    private final Inbox inbox;
    private final EngineLoop loop;
    private final LogWriter wal;
    private final Applier apply;
    private final Lane<SnapshotWork.Task> snapshot;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean failed = new AtomicBoolean();
    private volatile boolean stopping;
    private volatile boolean left;
    private volatile Status status;

    /**
 * Whether the engine has advanced since {@link #status} was taken. Engine thread only.
 */
    private boolean outdated;

    private RaftConsensus(EngineConfig config, Clockwork clockwork, Parts parts)
            throws IOException {
        this.clockwork = clockwork;
        this.parts = parts;
        this.metronome = new Metronome(clockwork.time(), clockwork.tick());
        this.inbox = new Inbox(parts.thread());
        var recovered = parts.machine().recovered();
        var applyWork = new ApplyWork(parts.machine(), recovered);
        var state = Replay.into(recovered, parts.store(), applyWork::run);
        var start = Recovery.start(parts.store(), state);
        var logWork = new LogWork(parts.store());
        var snapshotWork = new SnapshotWork(parts.machine(), config.chunkBytes());
        wal = new LogWriter(logWork, clockwork.time(), inbox::post, LANE_BATCH, this::fail);
        apply =
                new Applier(
                        applyWork,
                        parts.machine(),
                        clockwork.time(),
                        inbox::post,
                        LANE_BATCH,
                        this::fail);
        snapshot =
                new Lane<>(
                        "snapshot",
                        LANE_BATCH,
                        tasks -> snapshotWork.run(tasks, inbox::post),
                        this::fail);
        var ports =
                new EnginePorts(
                        parts.transport(),
                        wal::accept,
                        apply::accept,
                        snapshot::submit,
                        parts.machine(),
                        parts.fatal());
        loop = new EngineLoop(config, ports, clockwork.random(), start);
        status = loop.status();
    }

    /**
 * The engine's dependencies, which it neither owns nor closes.
 */
    public record Parts(
            LogStore store,
            StateMachine machine,
            Transport transport,
            FatalHandler fatal,
            EngineThread thread) {}

    /**
 * A debug view with its tick timing.
 * @param toNextTick on the cluster clock; negative if overdue
 */
    public record Seen(Glimpse glimpse, Duration tick, Duration toNextTick) {}

    /**
 * Replays the log into the state; no thread runs before {@link #start}.
 * @throws IllegalStateException if log and state are inconsistent
 */
    public static RaftConsensus open(EngineConfig config, Clockwork clockwork, Parts parts)
            throws IOException {
        return new RaftConsensus(config, clockwork, parts);
    }

    public void start() {
        wal.start();
        apply.start();
        snapshot.start();
        parts.thread().start(this::run);
    }

    @Override
    public void propose(Bytes command, Consumer<Refusal> refused) {
        request(new Event.Propose(command, refused), refused);
    }

    @Override
    public void propose(
            MembershipChange change, Bytes context, long term, Consumer<Refusal> refused) {
        request(new Event.ProposeChange(change, context, term, refused), refused);
    }

    @Override
    public void readPoint(ReadAnswer answer) {
        request(new Event.AskRead(answer), answer::refused);
    }

    @Override
    public void transferLeadership(MemberId to, TransferAnswer answer) {
        request(new Event.AskTransfer(to, answer), answer::refused);
    }

    @Override
    public boolean betweenBatches(Runnable errand) {
        return !stopping && inbox.offerRequest(new Event.Errand(errand));
    }

    /** At most a tick old, and never with an old role. */
    @Override
    public Status status() {
        return status;
    }

    /**
 * Inspects the engine between two events. Never completes if it is overloaded or stopping.
 */
    public CompletableFuture<Seen> look(int entries) {
        var seen = new CompletableFuture<Seen>();
        inbox.offerMessage(new Event.Glance(() -> seen.complete(see(entries))));
        return seen;
    }

    private Seen see(int entries) {
        return new Seen(loop.raft().glimpse(entries), clockwork.tick(), metronome.toNextTick());
    }

    @Override
    public void received(Message message) {
        inbox.offerMessage(new Event.Arrived(message));
    }

    @Override
    public void unreachable(MemberId member) {
        inbox.offerMessage(new Event.Unreachable(member));
    }

    /**
 * Transfers leadership if this node is the leader, waits up to the timeout, and closes.
 */
    public void transferAndClose(Duration atMost) throws InterruptedException, IOException {
        var heir = heir();
        if (heir.isPresent()) {
            var moved = new CompletableFuture<Boolean>();
            transferLeadership(heir.get(), new Outcome(moved));
            try {
                moved.get(atMost.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException _) {
                // A failed transfer only costs the other members an election timeout.
            }
        }
        close();
    }

    /**
 * Stops gracefully: accepted work is written and applied, and pending requests are failed.
 */
    @Override
    public void close() throws IOException {
        stopping = true;
        inbox.wake();
        boolean atRest = false;
        try {
            boolean decided = ended.await(STOP_MILLIS, TimeUnit.MILLISECONDS);
            boolean written = wal.stop(STOP_MILLIS);
            boolean applied = apply.stop(STOP_MILLIS);
            snapshot.stop(STOP_MILLIS);
            atRest = decided && applied && !failed.get();
            if (decided && written && !failed.get()) {
                parts.store().append(loop.raft().hardState(), List.of());
                parts.store().sync();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            left = true;
            parts.machine().stopped(atRest);
        }
    }

    private void request(Event event, Consumer<Refusal> refused) {
        if (stopping) {
            refused.accept(Refusal.STOPPED);
        } else if (!inbox.offerRequest(event)) {
            refused.accept(Refusal.OVERLOADED);
        }
    }

    private void run() {
        try {
            var events = new ArrayList<Event>();
            metronome.start();
            while (!stopping) {
                turn(events);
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

    /**
 * Handles due ticks, then queued events, or sleeps if there are none.
 */
    private void turn(List<Event> events) throws IOException {
        int ticks = metronome.due();
        for (int i = 0; i < ticks; i++) {
            loop.handle(Event.TICK);
        }
        if (ticks > 0) {
            flush();
            publish();
        }
        inbox.drain(events, BATCH);
        if (events.isEmpty()) {
            inbox.await(metronome.rest(outdated ? 1 : loop.ticksToDuty()));
            return;
        }
        events.forEach(loop::handle);
        events.clear();
        outdated = true;
        // Do not wait for the next tick to publish in slow motion or after an idle sleep.
        if (flush() || ticks > 1 || clockwork.time().isSlowed()) {
            publish();
        }
    }

    private void publish() {
        status = loop.status();
        outdated = false;
    }

    /**
 * Returns whether role, term or leader changed. Messages are sent first, to overlap with the disk write; entries are applied last, since an acknowledgement may be waiting for the disk.
 */
    private boolean flush() throws IOException {
        boolean changed = loop.flush();
        parts.thread().attend();
        wal.dispatch(inbox.isEmpty());
        apply.dispatch(inbox.isEmpty());
        return changed;
    }

    /**
 * Reports the first failure. Failures of threads that outlive {@link #close} are ignored.
 */
    private void fail(String thread, Throwable cause) {
        if (left) {
            return;
        }
        stopping = true;
        inbox.wake();
        if (failed.compareAndSet(false, true)) {
            parts.fatal().failed("the thread " + thread + " failed", cause);
        }
    }

    /**
 * The active voter with the highest match index, if this node is the leader.
 */
    private Optional<MemberId> heir() {
        var now = status;
        return now.progress().entrySet().stream()
                .filter(peer -> now.membership().isVoter(peer.getKey()))
                .filter(peer -> peer.getValue().recentlyActive())
                .max(Comparator.comparingLong(peer -> peer.getValue().matchIndex()))
                .map(Map.Entry::getKey);
    }

    private record Outcome(CompletableFuture<Boolean> moved) implements TransferAnswer {
        @Override
        public void transferred() {
            moved.complete(true);
        }

        @Override
        public void refused(Refusal refusal) {
            moved.complete(false);
        }
    }
}
