package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.consensus.wal.WalRules;
import turtlelab.node.consensus.wire.ChangeCodec;
import turtlelab.node.sim.disk.SimulatedDisk;

/** A node starts from a log that is far larger than what it may hold in memory. */
class LogReplayTest {
    private static final int SEGMENT = 256 << 10;
    private static final int NEWEST = 64 << 10;
    private static final int VALUE = 10_000;
    private static final int WRITES = 800;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Counting machine = new Counting();

    /** A list machine that also records the size of each batch. */
    private static final class Counting {
        private final ListMachine state = new ListMachine();
        private final List<Long> batches = new ArrayList<>();

        AppliedState catchUp(Wal wal) throws IOException {
            var work = new ApplyWorker(state, state.recovered());
            return LogReplay.into(state.recovered(), wal, (tasks, done) -> {
                tasks.forEach(task -> batches.add(bytes(task)));
                work.run(tasks, done);
            });
        }

        private static long bytes(ApplyWorker.Task task) {
            var entries = ((ApplyWorker.Task.Apply) task).entries();
            return entries.stream().mapToLong(RaftEntry::size).sum();
        }
    }

    @Test
    void whatTheStateLacksIsAppliedFromTheDiskInSmallBatches() throws IOException {
        write(1, WRITES);
        try (var wal = open()) {
            var state = machine.catchUp(wal);
            var start = RaftRecovery.start(wal, state);
            assertThat(bytes(start.entries())).isBetween(NEWEST / 2L, NEWEST + 2L * VALUE);
            assertThat(state.position()).isEqualTo(start.start());
            assertThat(machine.state.commands()).hasSize((int) state.index());
            assertThat(machine.state.commands().getLast()).startsWith(state.index() + "-");
            assertThat(start.hardState().commit()).isEqualTo(WRITES);
        }
        assertThat(machine.batches).hasSizeGreaterThan(5).allMatch(bytes -> bytes < 2 << 20);
    }

    @Test
    void stateThatIsNearTheEndOfTheLogIsLeftAlone() throws IOException {
        write(1, WRITES);
        try (var wal = open()) {
            machine.catchUp(wal);
        }
        machine.batches.clear();
        try (var wal = open()) {
            assertThat(machine.catchUp(wal)).isEqualTo(machine.state.recovered());
        }
        assertThat(machine.batches).isEmpty();
    }

    @Test
    void aChangeOfMembersOnTheDiskIsInForceWhenTheEngineStarts() throws IOException {
        var change = new MembershipChange.AddVoter(new MemberId(7), List.of("http://n7"));
        var data = ChangeCodec.encode(change, Bytes.EMPTY);
        try (var wal = open()) {
            wal.append(null, List.of(new RaftEntry(1, 1, EntryKind.MEMBERSHIP, data)));
        }
        write(2, 40);
        try (var wal = open()) {
            var state = machine.catchUp(wal);
            assertThat(state.index()).isBetween(2L, 39L);
            assertThat(state.membership().voters()).containsExactly(new MemberId(7));
        }
    }

    @Test
    void aGapBetweenStateAndLogIsReportedBeforeAnythingIsApplied() throws IOException {
        try (var wal = open()) {
            wal.restart(new LogPosition(5, 1), new HardState(1, MemberId.NONE, 5));
        }
        write(6, 60);
        try (var wal = open()) {
            assertThatThrownBy(() -> machine.catchUp(wal))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("state ends at entry 0, but the log begins after 5");
        }
        assertThat(machine.state.commands()).isEmpty();
    }

    private Wal open() throws IOException {
        return new Wal(disk.open(), SEGMENT, NEWEST, WalRules.STRICT);
    }

    private void write(int from, int to) throws IOException {
        try (var wal = open()) {
            for (int i = from; i <= to; i++) {
                var data = Bytes.utf8(i + "-" + "x".repeat(VALUE));
                var commit = new HardState(1, MemberId.NONE, i - 1);
                wal.append(commit, List.of(new RaftEntry(i, 1, EntryKind.COMMAND, data)));
            }
            wal.append(new HardState(1, MemberId.NONE, to), List.of());
        }
    }

    private static long bytes(List<RaftEntry> entries) {
        return entries.stream().mapToLong(RaftEntry::size).sum();
    }
}
