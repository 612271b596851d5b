package turtlelab.node.consensus.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.raft.log.DiskTask;

/** A node of a scripted cluster: a Raft core with a minimal disk and state machine. */
final class ScriptedNode {
    private final RaftConfig config;
    private final Consumer<String> told;
    private final Consumer<RaftMessage> network;
    private final Deque<DiskTask> unsynced = new ArrayDeque<>();
    private final Deque<Held> held = new ArrayDeque<>();
    private final List<RaftEntry> disk = new ArrayList<>();
    private HardState hardState = HardState.INITIAL;
    private LogPosition start = LogPosition.ORIGIN;
    private AppliedState state = AppliedState.NOTHING;
    private boolean holdsDisk;
    private boolean holdsState;
    private boolean tears;
    private boolean down;
    private long handedOut;
    private int starts;
    private Raft raft;

    ScriptedNode(RaftConfig config, Consumer<String> told, Consumer<RaftMessage> network) {
        this.config = config;
        this.told = told;
        this.network = network;
        this.raft = boot();
    }

    private record Held(long task, RaftMessage message) {}

    MemberId id() {
        return config.self();
    }

    Raft raft() {
        return raft;
    }

    AppliedState state() {
        return state;
    }

    /** Begins with a log that is already applied. */
    void seed(List<RaftEntry> entries, Membership membership) {
        disk.addAll(entries);
        hardState = new HardState(1, MemberId.NONE, entries.size());
        state = new AppliedState(entries.getLast().position(), membership);
        raft = boot();
    }

    /** Forgets everything but what is on disk. */
    void restart() {
        unsynced.clear();
        held.clear();
        handedOut = 0;
        down = false;
        raft = boot();
        pump();
    }

    /** Restarts from an older copy of its disk, whose log ends at this index. */
    void rollBack(int index) {
        disk.removeIf(entry -> entry.index() > index);
        hardState = new HardState(disk.getLast().term(), MemberId.NONE, index);
        state = new AppliedState(disk.getLast().position(), state.membership());
        restart();
    }

    void step(RaftInput input) {
        if (!down) {
            raft.step(input);
            pump();
        }
    }

    /** Tears the next write: its entries reach the disk, its hard state does not. */
    void tearNextWrite() {
        tears = true;
    }

    void holdDisk() {
        holdsDisk = true;
    }

    void syncDisk() {
        holdsDisk = false;
        pump();
    }

    void holdState() {
        holdsState = true;
    }

    void applyAgain() {
        holdsState = false;
        raft.step(new RaftInput.Applied(state.position().index(), state.membership()));
        pump();
    }

    /** Installs another node's snapshot. */
    void install(RaftSnapshotMeta snapshot) {
        state = new AppliedState(snapshot.position(), snapshot.membership());
        step(new RaftInput.SnapshotInstalled(snapshot));
    }

    private Raft boot() {
        var random = new SplittableRandom(id().value() + 1000L * starts++);
        var found = new RaftInitialState(hardState, start, List.copyOf(disk), state);
        return new Raft(config, RaftRules.STRICT, random, found);
    }

    private void pump() {
        boolean more = true;
        while (more) {
            take(raft.ready());
            more = !holdsDisk && sync();
            release();
        }
    }

    private void take(Ready ready) {
        if (tears && !ready.disk().isEmpty()) {
            ready.disk().forEach(task -> write(withoutHardState(task)));
            tears = false;
            down = true;
        }
        if (down) {
            return;
        }
        if (ready.roleChange() != null) {
            told.accept(id() + " is " + RaftFormatter.of(ready.roleChange()));
        }
        ready.disk().forEach(unsynced::addLast);
        if (!ready.disk().isEmpty()) {
            handedOut = ready.disk().getLast().number();
        }
        ready.immediate().forEach(network);
        ready.afterPersist().forEach(message -> held.addLast(new Held(handedOut, message)));
        release();
        ready.results().reads().forEach(read -> told.accept(id() + " may read at " + read.index()));
        ready.results().refused().forEach(refused -> told.accept(id() + " is refused: " + refused.refusal()));
        ready.results().transferred().forEach(_ -> told.accept(id() + " has handed over"));
        ready.snapshotsWanted().forEach(peer -> told.accept(id() + " wants a snapshot for " + peer));
        if (ready.removed()) {
            told.accept(id() + " hears that it was removed");
        }
        apply(ready.committed());
    }

    private void release() {
        while (!held.isEmpty()
                && (unsynced.isEmpty()
                        || held.getFirst().task() < unsynced.getFirst().number())) {
            network.accept(held.removeFirst().message());
        }
    }

    private boolean sync() {
        if (unsynced.isEmpty()) {
            return false;
        }
        long last = unsynced.getLast().number();
        unsynced.forEach(this::write);
        unsynced.clear();
        raft.step(new RaftInput.Persisted(last));
        return true;
    }

    private static DiskTask withoutHardState(DiskTask task) {
        return task instanceof DiskTask.Write write ? new DiskTask.Write(write.number(), null, write.entries()) : task;
    }

    private void write(DiskTask task) {
        switch (task) {
            case DiskTask.Write write -> {
                if (write.hardState() != null) {
                    hardState = write.hardState();
                }
                for (var entry : write.entries()) {
                    disk.removeIf(old -> old.index() >= entry.index());
                    disk.add(entry);
                }
            }
            case DiskTask.Restart restart -> {
                hardState = restart.hardState();
                start = restart.position();
                disk.clear();
            }
        }
    }

    private void apply(List<RaftEntry> entries) {
        for (var entry : entries) {
            var membership = state.membership();
            if (entry.kind() == EntryKind.MEMBERSHIP) {
                var change = RaftFormatter.change(entry);
                membership = membership.refusal(change).isEmpty() ? membership.after(change) : membership;
            }
            state = new AppliedState(entry.position(), membership);
            told.accept(id() + " applies " + RaftFormatter.of(entry));
        }
        if (!entries.isEmpty() && !holdsState) {
            raft.step(new RaftInput.Applied(state.position().index(), state.membership()));
            take(raft.ready());
        }
    }
}
