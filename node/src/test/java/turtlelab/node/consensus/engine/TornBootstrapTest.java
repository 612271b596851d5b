package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.consensus.wal.WalRules;
import turtlelab.node.consensus.wire.ChangeCodec;
import turtlelab.node.sim.disk.SimulatedDisk;

/**
 * Tests torn writes in bootstrap and force-new-cluster, which alone write several changes at once.
 */
class TornBootstrapTest {
    private static final MemberId SELF = new MemberId(1);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<RaftEntry> founders = RaftBootstrap.entries(peers(5));

    @Test
    void aTornBootstrapIsWrittenAgain() throws IOException {
        try (var log = open()) {
            log.append(null, founders.subList(0, 3));
        }
        try (var log = open()) {
            assertThat(RaftBootstrap.isDue(log.recovered())).isTrue();
            RaftBootstrap.write(log, founders);
        }
        try (var log = open()) {
            var found = log.recovered();
            assertThat(RaftBootstrap.isDue(found)).isFalse();
            assertThat(found.last()).isEqualTo(founders.getLast().position());
            assertThat(found.hardState().commit()).isEqualTo(5);
        }
    }

    @Test
    void aMemberThatHasVotedIsNotBootstrappedAgain() throws IOException {
        try (var log = open()) {
            log.append(new HardState(2, new MemberId(3), 0), founders.subList(0, 3));
        }
        try (var log = open()) {
            assertThat(RaftBootstrap.isDue(log.recovered())).isFalse();
        }
    }

    @Test
    void aForcedClusterFindsEveryChangeOfALogLargerThanMemory() throws IOException {
        write();
        force();
        assertThat(membershipAfterAStart().voters()).containsExactly(SELF);
    }

    @Test
    void aForcedClusterWhoseEndWasTornIsAloneWhenItIsForcedOnceMore() throws IOException {
        write();
        var removals = new ArrayList<RaftEntry>();
        try (var log = open()) {
            long last = log.recovered().last().index();
            for (long id = 2; id <= 5; id++) {
                removals.add(removal(last + id - 1, id));
            }
            log.append(null, removals);
        }
        force();
        assertThat(membershipAfterAStart().voters()).containsExactly(SELF);
    }

    private static RaftEntry removal(long index, long id) {
        var change = new MembershipChange.Remove(new MemberId(id));
        var data = ChangeCodec.encode(change, Bytes.EMPTY);
        return new RaftEntry(index, 2, EntryKind.MEMBERSHIP, data);
    }

    /** Writes the bootstrap entries, then more entries than are held in memory. */
    private void write() throws IOException {
        try (var log = open()) {
            RaftBootstrap.write(log, founders);
            for (long i = 6; i < 60; i++) {
                var entry = new RaftEntry(i, 1, EntryKind.COMMAND, Bytes.utf8("command " + i));
                log.append(new HardState(1, MemberId.NONE, i - 1), List.of(entry));
            }
        }
    }

    private void force() throws IOException {
        try (var log = open()) {
            ForcedCluster.force(log, AppliedState.NOTHING, SELF);
        }
    }

    /** The membership once everything known to be committed is applied. */
    private Membership membershipAfterAStart() throws IOException {
        var machine = new ListMachine();
        var work = new ApplyWorker(machine, machine.recovered());
        try (var log = open()) {
            var start = RaftRecovery.start(log, LogReplay.into(machine.recovered(), log, work::run));
            var committed = start.entries().stream()
                    .filter(entry -> entry.index() > machine.applied())
                    .filter(entry -> entry.index() <= start.hardState().commit())
                    .toList();
            work.run(List.of(new ApplyWorker.Task.Apply(committed)), _ -> {});
        }
        return machine.recovered().membership();
    }

    private Wal open() throws IOException {
        return new Wal(disk.open(), 2048, 200, WalRules.STRICT);
    }

    private static List<Peer> peers(int count) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(id -> new Peer(new MemberId(id), List.of("http://n" + id), false))
                .toList();
    }
}
