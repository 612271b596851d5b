package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.StateMachine.AppliedChange;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.wire.ChangeCodec;
import turtlelab.node.consensus.wire.MalformedMessageException;

/**
 * The apply thread's logic: applies each entry once and in order, with snapshot captures, installs
 * and other tasks in between.
 */
public final class ApplyWorker {
    private final StateMachine machine;
    private final AtomicBoolean busy = new AtomicBoolean();
    private long applied;
    private Membership membership;

    public ApplyWorker(StateMachine machine, AppliedState start) {
        this.machine = machine;
        this.applied = start.position().index();
        this.membership = start.membership();
    }

    /** A task for the apply thread. */
    public sealed interface Task {
        record Apply(List<RaftEntry> entries) implements Task {}

        record Capture(long transfer) implements Task {}

        /** An action submitted by the state machine's owner. */
        record Run(Runnable action) implements Task {}

        record Install(long transfer, RaftSnapshotMeta metadata, RaftSnapshotWriter writer) implements Task {}
    }

    /**
     * Runs the tasks in order; consecutive entries form one batch. One thread at a time, and never
     * after a failure: either would produce state that the log does not explain.
     */
    public void run(List<Task> tasks, Consumer<EngineEvent> done) {
        if (!busy.compareAndSet(false, true)) {
            throw new IllegalStateException("the state is being changed concurrently, or an earlier apply failed");
        }
        runExclusively(tasks, done);
        busy.set(false);
    }

    private void runExclusively(List<Task> tasks, Consumer<EngineEvent> done) {
        boolean open = false;
        for (var task : tasks) {
            if (open && !(task instanceof Task.Apply)) {
                endBatch(done);
                open = false;
            }
            switch (task) {
                case Task.Apply(var entries) -> {
                    entries.forEach(this::apply);
                    open = true;
                }
                case Task.Capture(var transfer) -> done.accept(capture(transfer));
                case Task.Run(var action) -> action.run();
                case Task.Install install -> done.accept(install(install));
            }
        }
        if (open) {
            endBatch(done);
        }
    }

    private void endBatch(Consumer<EngineEvent> done) {
        machine.endOfBatch();
        done.accept(new EngineEvent.Applied(applied, membership, machine.durableIndex()));
    }

    /** Skips entries that a snapshot already includes. */
    private void apply(RaftEntry entry) {
        if (entry.index() <= applied) {
            return;
        }
        if (entry.index() != applied + 1) {
            throw new IllegalStateException("entry " + entry.index() + " is next to apply, but state is at " + applied);
        }
        if (entry.kind() == EntryKind.MEMBERSHIP) {
            change(entry);
        } else {
            machine.apply(entry);
        }
        applied = entry.index();
    }

    private void change(RaftEntry entry) {
        try {
            var proposal = ChangeCodec.decode(entry.data());
            var refusal = membership.refusal(proposal.change());
            if (refusal.isEmpty()) {
                membership = membership.after(proposal.change());
            }
            var applied = new AppliedChange(proposal.change(), proposal.context(), refusal);
            machine.changeMembership(entry, applied, membership);
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("entry " + entry.index() + " is not a valid membership change", e);
        }
    }

    private EngineEvent capture(long transfer) {
        try {
            return new EngineEvent.Captured(transfer, machine.capture());
        } catch (IOException e) {
            return new EngineEvent.TransferFailed(transfer, "capture: " + e.getMessage());
        }
    }

    private EngineEvent install(Task.Install install) {
        var metadata = install.metadata();
        try (var writer = install.writer()) {
            if (metadata.index() > applied) {
                writer.install();
                applied = metadata.index();
                membership = metadata.membership();
            }
            return new EngineEvent.Installed(install.transfer(), metadata);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot install the leader's snapshot", e);
        }
    }
}
