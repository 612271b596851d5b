package turtlelab.node.consensus.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.engine.ApplyWorker;
import turtlelab.node.consensus.engine.EngineEvent;
import turtlelab.node.replica.ManualNodeTime;

/** Tests whether entries are applied inline or on the executor. */
final class ApplierTest {
    private static final String APPLY_THREAD = "apply";

    private final ManualNodeTime time = new ManualNodeTime();
    private final RecordingMachine machine = new RecordingMachine();
    private final BlockingQueue<EngineEvent> done = new LinkedBlockingQueue<>();
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());
    private final Applier applier = new Applier(
            new ApplyWorker(machine, StateMachine.AppliedState.NOTHING),
            machine,
            time,
            done::add,
            16,
            (thread, _) -> failures.add(thread));
    private long index;

    @AfterEach
    void stop() throws InterruptedException {
        assertThat(applier.stop(TestTimeouts.millis(20_000))).isTrue();
        assertThat(failures).isEmpty();
        assertThat(machine.applied)
                .as("each entry once and in order")
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, index).boxed().toList());
    }

    @Test
    void aSingleQuickEntryIsAppliedInline() throws Exception {
        applier.start();
        awaitInline();
        apply(1, true);
        awaitDone();
        assertThat(machine.appliers.getLast()).isEqualTo(Thread.currentThread().getName());
    }

    @Test
    void severalEntriesGoToTheExecutor() throws Exception {
        applier.start();
        awaitInline();
        apply(2, true);
        awaitDone();
        assertThat(machine.appliers.getLast()).isEqualTo(APPLY_THREAD);
    }

    @Test
    void anEntryThatMayBeSlowGoesToTheExecutor() throws Exception {
        applier.start();
        awaitInline();
        machine.quick = false;
        apply(1, true);
        awaitDone();
        assertThat(machine.appliers.getLast()).isEqualTo(APPLY_THREAD);
    }

    @Test
    void aBusyCallerDefersApplyingOnce() throws Exception {
        applier.start();
        awaitInline();
        apply(1, false);
        assertThat(done).isEmpty();
        applier.dispatch(true);
        awaitDone();
        assertThat(machine.appliers.getLast()).isEqualTo(Thread.currentThread().getName());

        apply(1, false);
        applier.dispatch(false);
        awaitDone();
        assertThat(machine.appliers.getLast()).isEqualTo(APPLY_THREAD);
    }

    @Test
    void aSlowStateMachineUsesTheExecutorUntilItIsQuickAgain() throws Exception {
        applier.start();
        awaitInline();
        machine.nanos = LogWriter.QUICK_NANOS;
        apply(1, true);
        awaitDone();
        machine.nanos = 0;
        apply(1, true);
        awaitDone();
        assertThat(machine.appliers.getLast()).isEqualTo(APPLY_THREAD);
        awaitInline();
    }

    @Test
    void workQueuedOnTheExecutorComesFirst() throws Exception {
        apply(1, true); // the executor has not started, so it stays busy
        apply(1, true);
        assertThat(machine.applied).isEmpty();
        applier.start();
        while (machine.applied.size() < 2) {
            awaitDone();
        }
    }

    private void apply(int entries, boolean idle) {
        var batch = LongStream.range(0, entries)
                .mapToObj(_ -> new RaftEntry(++index, 1, EntryKind.COMMAND, Bytes.EMPTY))
                .toList();
        applier.accept(new ApplyWorker.Task.Apply(batch));
        applier.dispatch(idle);
    }

    /** Applies until it happens inline, which it must once the executor is idle. */
    private void awaitInline() {
        eventually(
                "an entry is applied inline",
                () -> {
                    apply(1, true);
                    awaitDone();
                    return machine.appliers.getLast();
                },
                Thread.currentThread().getName()::equals);
    }

    private void awaitDone() throws InterruptedException {
        assertThat(done.poll(TestTimeouts.seconds(10), TimeUnit.SECONDS)).isInstanceOf(EngineEvent.Applied.class);
    }

    /** A state machine that records the applying thread and has a configurable latency. */
    private final class RecordingMachine implements StateMachine {
        private final List<Long> applied = Collections.synchronizedList(new ArrayList<>());
        private final List<String> appliers = Collections.synchronizedList(new ArrayList<>());
        private volatile boolean quick = true;
        private volatile long nanos;

        @Override
        public AppliedState recovered() {
            return AppliedState.NOTHING;
        }

        @Override
        public boolean isQuick(RaftEntry entry) {
            return quick;
        }

        @Override
        public void apply(RaftEntry entry) {
            applied.add(entry.index());
            appliers.add(Thread.currentThread().getName());
            time.advance(Duration.ofNanos(nanos));
        }

        @Override
        public void changeMembership(RaftEntry entry, AppliedChange change, Membership membership) {
            throw new AssertionError("no change was asked for");
        }

        @Override
        public void endOfBatch() {}

        @Override
        public long durableIndex() {
            return 0;
        }

        @Override
        public RaftSnapshotReader capture() throws IOException {
            throw new IOException("no image was asked for");
        }

        @Override
        public RaftSnapshotWriter receive(RaftSnapshotMeta mark) throws IOException {
            throw new IOException("no image was offered");
        }

        @Override
        public void roleChanged(RoleChange change) {}
    }
}
