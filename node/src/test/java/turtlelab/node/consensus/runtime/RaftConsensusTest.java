package turtlelab.node.consensus.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;

/** Three engines with real threads in one JVM. */
final class RaftConsensusTest {
    private static final MemberId FOURTH = new MemberId(4);

    @Test
    void whatIsProposedAnywhereIsAppliedEverywhereInOneOrder() throws Exception {
        try (var cluster = new LocalCluster(3, 10_000)) {
            cluster.awaitLeader();
            for (int i = 0; i < 300; i++) {
                propose(cluster, new MemberId(1 + i % 3), "c" + i);
            }
            awaitCommands(cluster, 300);
            var first = cluster.member(new MemberId(1)).machine().commands();
            assertThat(first).doesNotHaveDuplicates().hasSize(300);
            assertThat(cluster.ids())
                    .allSatisfy(id ->
                            assertThat(cluster.member(id).machine().commands()).isEqualTo(first));
        }
    }

    @Test
    void aReadIndexCoversWhatWasApplied() throws Exception {
        try (var cluster = new LocalCluster(3, 10_000)) {
            var leader = cluster.awaitLeader();
            propose(cluster, leader, "x");
            awaitCommands(cluster, 1);
            for (var id : cluster.ids()) {
                long index = readIndex(cluster.node(id)).get(TestTimeouts.seconds(20), TimeUnit.SECONDS);
                assertThat(index).isGreaterThanOrEqualTo(5);
            }
        }
    }

    @Test
    void anIsolatedLeaderIsReplacedAndAdoptsTheNewLog() throws Exception {
        try (var cluster = new LocalCluster(3, 10_000)) {
            var old = cluster.awaitLeader();
            cluster.isolate(old);
            var next = cluster.awaitLeader();
            assertThat(next).isNotEqualTo(old);
            propose(cluster, next, "kept");
            cluster.heal();
            awaitCommands(cluster, 1);
            assertThat(cluster.member(old).machine().commands()).containsExactly("kept");
        }
    }

    @Test
    void aRestartedNodeGoesOnWhereItWas() throws Exception {
        try (var cluster = new LocalCluster(3, 10_000)) {
            var leader = cluster.awaitLeader();
            propose(cluster, leader, "before");
            awaitCommands(cluster, 1);
            cluster.stop(leader);
            var next = cluster.awaitLeader();
            propose(cluster, next, "meanwhile");
            cluster.start(leader);
            awaitCommands(cluster, 2);
            assertThat(cluster.member(leader).machine().commands()).containsExactly("before", "meanwhile");
        }
    }

    @Test
    void aFollowerThatIsTooFarBehindGetsASnapshotInChunks() throws Exception {
        try (var cluster = new LocalCluster(3, 20)) {
            var leader = cluster.awaitLeader();
            var slow = cluster.ids().stream().filter(id -> !id.equals(leader)).findAny();
            cluster.stop(slow.orElseThrow());
            for (int i = 0; i < 500; i++) {
                propose(cluster, leader, "c" + i);
            }
            eventually(
                    "the leader has applied all commands",
                    () -> cluster.member(leader).machine().commands(),
                    it -> it.size() == 500);
            cluster.start(slow.orElseThrow());
            awaitCommands(cluster, 500);
            var log = cluster.member(slow.orElseThrow()).log();
            eventually(
                    "the log starts at the snapshot",
                    () -> log.recovered().start().index(),
                    it -> it > 400);
        }
    }

    /** A change proposed for one term is not appended in a later term or by another leader. */
    @Test
    void aChangeOfOneTermIsTakenInNoOther() throws Exception {
        try (var cluster = new LocalCluster(1, 10_000)) {
            var first = cluster.awaitLeader();
            propose(cluster, first, "alone"); // no change before the term's first entry
            awaitCommands(cluster, 1);
            var term = cluster.node(first).status().term();
            var refusals = new java.util.concurrent.LinkedBlockingQueue<RaftRefusal>();
            var change = new MembershipChange.AddLearner(FOURTH, List.of("http://n4"));
            cluster.node(first).propose(change, Bytes.EMPTY, term - 1, refusals::add);
            cluster.node(first).propose(change, Bytes.EMPTY, term + 1, refusals::add);
            for (int i = 0; i < 2; i++) {
                assertThat(refusals.poll(TestTimeouts.seconds(10), TimeUnit.SECONDS))
                        .isEqualTo(RaftRefusal.NOT_LEADER);
            }
            assertThat(cluster.node(first).status().membership().contains(FOURTH))
                    .isFalse();
            cluster.node(first).propose(change, Bytes.EMPTY, term, refusals::add);
            eventually(
                    "the membership has changed",
                    () -> cluster.node(first).status().membership(),
                    it -> it.contains(FOURTH));
            assertThat(refusals).isEmpty();
        }
    }

    @Test
    void aMemberThatIsAddedCountsAndCatchesUp() throws Exception {
        try (var cluster = new LocalCluster(1, 10_000)) {
            var first = cluster.awaitLeader();
            propose(cluster, first, "alone");
            awaitCommands(cluster, 1);
            cluster.node(first)
                    .propose(new MembershipChange.AddVoter(FOURTH, List.of("http://n4")), Bytes.EMPTY, 0, refusal -> {
                        throw new AssertionError(refusal);
                    });
            eventually(
                    "the membership has changed",
                    () -> cluster.node(first).status().membership(),
                    it -> it.isVoter(FOURTH));
            cluster.join(FOURTH);
            cluster.awaitLeader();
            propose(cluster, cluster.awaitLeader(), "together");
            awaitCommands(cluster, 2);
        }
    }

    @Test
    void leadershipIsTransferredBeforeClosing() throws Exception {
        try (var cluster = new LocalCluster(3, 10_000)) {
            var leader = cluster.awaitLeader();
            eventually(
                    "all followers are active",
                    () -> cluster.node(leader).status().progress().values(),
                    it -> it.stream().allMatch(peer -> peer.recentlyActive()));
            long term = cluster.node(leader).status().term();
            cluster.node(leader).transferAndClose(TestTimeouts.ofSeconds(30));
            assertThat(cluster.node(leader).status().role().name()).isNotEqualTo("LEADER");
            assertThat(cluster.node(leader).status().term()).isGreaterThan(term);
        }
    }

    /** Tasks that take a snapshot or write the state file must see only fully applied entries. */
    @Test
    void anApplyThreadTaskNeverSeesAHalfAppliedEntry() throws Exception {
        try (var cluster = new LocalCluster(1, 10_000)) {
            var leader = cluster.awaitLeader();
            var inside = new AtomicBoolean();
            var met = new AtomicInteger();
            var errands = new AtomicInteger();
            cluster.member(leader).machine().whileApplying(_ -> {
                inside.set(true);
                LockSupport.parkNanos(200_000);
                inside.set(false);
            });
            for (int i = 1; i <= 300; i++) {
                propose(cluster, leader, "c" + i);
                int wanted = i;
                assertThat(cluster.node(leader).betweenBatches(() -> {
                            met.addAndGet(inside.get() ? 1 : 0);
                            errands.incrementAndGet();
                        }))
                        .isTrue();
                eventually("the task has run", errands::get, it -> it == wanted);
            }
            awaitCommands(cluster, 300);
            assertThat(met).hasValue(0);
        }
    }

    @Test
    void aStateThatFailedMidEntryIsNotReportedAsQuiescent() throws Exception {
        try (var cluster = new LocalCluster(1, 10_000)) {
            var leader = cluster.awaitLeader();
            var machine = cluster.member(leader).machine();
            propose(cluster, leader, "whole");
            awaitCommands(cluster, 1);
            machine.whileApplying(_ -> {
                throw new IllegalStateException("half way");
            });
            cluster.node(leader).propose(Bytes.utf8("half"), _ -> {});
            assertThat(cluster.member(leader).fatal().awaitFailed()).isTrue();
            assertThat(cluster.node(leader).betweenBatches(() -> {})).isFalse();
            cluster.node(leader).close();
            assertThat(machine.stoppedCleanly()).isFalse();
        }
        try (var cluster = new LocalCluster(1, 10_000)) {
            var leader = cluster.awaitLeader();
            cluster.node(leader).close();
            assertThat(cluster.member(leader).machine().stoppedCleanly()).isTrue();
        }
    }

    @Test
    void afterABrokenDiskNothingIsAcknowledged() throws Exception {
        try (var cluster = new LocalCluster(1, 10_000)) {
            var leader = cluster.awaitLeader();
            propose(cluster, leader, "before");
            awaitCommands(cluster, 1);
            cluster.member(leader).log().breakDown();
            cluster.node(leader).propose(Bytes.utf8("after"), _ -> {});
            assertThat(cluster.member(leader).fatal().awaitFailed()).isTrue();
            assertThat(cluster.member(leader).machine().commands()).containsExactly("before");
            var refusals = new ArrayList<RaftRefusal>();
            eventually("a proposal is refused as stopped", () -> {
                cluster.node(leader).propose(Bytes.utf8("late"), refusals::add);
                return refusals.contains(RaftRefusal.STOPPED);
            });
        }
    }

    /** Proposes again whenever it is refused: a refused command is in no log. */
    private static void propose(LocalCluster cluster, MemberId at, String command) {
        cluster.node(at).propose(Bytes.utf8(command), _ -> propose(cluster, at, command));
    }

    private static void awaitCommands(LocalCluster cluster, int count) {
        for (var id : cluster.ids()) {
            eventually(
                    id + " has applied " + count + " commands",
                    () -> cluster.member(id).machine().commands().size(),
                    it -> it >= count);
        }
    }

    private static CompletableFuture<Long> readIndex(Consensus consensus) {
        var point = new CompletableFuture<Long>();
        consensus.readIndex(new Consensus.ReadCallback() {
            @Override
            public void confirmed(long index) {
                point.complete(index);
            }

            @Override
            public void refused(RaftRefusal refusal) {
                point.completeExceptionally(new IOException(refusal.name()));
            }
        });
        return point;
    }
}
