package turtlelab.node.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.ChangeRefusal;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.storage.Storage;

class LocalReplicaTest {
    private static final MemberId SELF = new MemberId(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    @TempDir
    private Path folder;

    private final ManualNodeTime time = new ManualNodeTime();
    private final ManualConsensus consensus = new ManualConsensus();
    private LocalReplica replica;
    private long index;

    @BeforeEach
    void open() throws IOException {
        replica = replica("state");
        replica.connect(consensus);
        replica.roleChanged(new StateMachine.RoleChange(RaftRole.LEADER, 1, SELF));
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void aCommandIsAnsweredWithTheResultOfItsOwnApply() {
        var future = replica.execute(put("a"));
        assertThat(future).isNotDone();
        apply(consensus.proposal(0).data());
        assertThat(future).isNotDone();
        replica.endOfBatch();
        assertThat(await(future)).isInstanceOfSatisfying(Outcome.Applied.class, applied -> {
            assertThat(applied.index()).isEqualTo(1);
            assertThat(applied.result()).isInstanceOf(ApplyResult.Kv.class);
        });
        assertThat(replica.state().kv().revision()).isEqualTo(2);
        assertThat(replica.metrics().pending()).isZero();
    }

    @Test
    void anEntryOfAnotherMemberChangesStateAndCompletesNoProposal() {
        var future = replica.execute(put("a"));
        var sameNumber = ByteBuffer.wrap(consensus.proposal(0).data().toByteArray());
        apply(Bytes.wrap(sameNumber.putLong(1, 99).array()));
        replica.endOfBatch();
        assertThat(replica.state().kv().revision()).isEqualTo(2);
        assertThat(future).isNotDone();
    }

    @Test
    void aProposalWaitsForALeader() {
        loseLeader();
        var future = replica.execute(put("a"));
        assertThat(consensus.proposed()).isZero();
        findLeader();
        eventually("proposal 1 is made", consensus::proposed, it -> it == 1);
        apply(consensus.proposal(0).data());
        replica.endOfBatch();
        assertThat(await(future)).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void withoutALeaderInTimeNothingWasApplied() {
        loseLeader();
        var future = replica.execute(put("a"));
        time.advance(TIMEOUT);
        assertThat(await(future)).isEqualTo(new Outcome.NotApplied(RaftRefusal.NO_LEADER));
        findLeader();
        assertThat(consensus.proposed()).isZero();
    }

    @Test
    void whatWasProposedAndNotSeenAgainIsUnknown() {
        var timedOut = replica.execute(put("a"));
        time.advance(TIMEOUT);
        assertThat(await(timedOut)).isEqualTo(new Outcome.Unknown(Outcome.Reason.TIMED_OUT));
        var lost = replica.execute(put("b"));
        loseLeader();
        time.advance(TIMEOUT);
        assertThat(await(lost)).isEqualTo(new Outcome.Unknown(Outcome.Reason.LEADER_LOST));
        apply(consensus.proposal(1).data());
        replica.endOfBatch();
        assertThat(replica.state().kv().revision()).isEqualTo(2);
    }

    /** Consensus retains the rejection callbacks of thousands of forwarded proposals. */
    @Test
    void aCompletedProposalIsNotRetainedByItsRejectionCallback() {
        var future = answered();
        var refused = consensus.proposal(0).refused();
        consensus.proposals.clear();
        eventually("the future is collected", () -> {
            System.gc();
            return future.get() == null;
        });
        refused.accept(RaftRefusal.NO_LEADER);
        assertThat(consensus.proposed()).isZero();
    }

    private WeakReference<CompletableFuture<Outcome>> answered() {
        var future = replica.execute(put("a"));
        apply(consensus.proposal(0).data());
        replica.endOfBatch();
        assertThat(await(future)).isInstanceOf(Outcome.Applied.class);
        return new WeakReference<>(future);
    }

    @Test
    void aProposalRefusedForWantOfALeaderIsMadeAgain() {
        var future = replica.execute(put("a"));
        eventually("proposal 1 is made", consensus::proposed, it -> it == 1); // by the timer or this thread
        consensus.proposal(0).refused().accept(RaftRefusal.NO_LEADER);
        eventually("proposal 2 is made", consensus::proposed, it -> it == 2);
        assertThat(consensus.proposal(1).data()).isEqualTo(consensus.proposal(0).data());
        consensus.proposal(1).refused().accept(RaftRefusal.OVERLOADED);
        assertThat(await(future)).isEqualTo(new Outcome.NotApplied(RaftRefusal.OVERLOADED));
    }

    @Test
    void tooManyPendingProposalsAreRefusedAtOnce() {
        loseLeader();
        for (int i = 0; i < ReplicaSettings.MAX_PENDING; i++) {
            assertThat(replica.execute(put("k" + i))).isNotDone();
        }
        assertThat(replica.execute(put("one more")).join()).isEqualTo(new Outcome.NotApplied(RaftRefusal.OVERLOADED));
    }

    @Test
    void anOversizedOrInvalidCommandIsNotProposed() {
        var large = Bytes.wrap(new byte[ReplicaSettings.MAX_COMMAND_BYTES]);
        var put = new Operation.Put(Bytes.utf8("a"), large, 0, false, false, false);
        assertThat(rejection(replica.execute(new Command.Write(put)))).isEqualTo(Rejection.REQUEST_TOO_LARGE);
        assertThat(rejection(replica.execute(put("")))).isEqualTo(Rejection.EMPTY_KEY);
        assertThat(consensus.proposed()).isZero();
    }

    @Test
    void readersShareARoundAndLateOnesTakeTheNext() {
        var first = replica.readIndex();
        var second = replica.readIndex();
        var third = replica.readIndex();
        assertThat(consensus.readCount()).isEqualTo(1);
        consensus.read(0).confirmed(0);
        assertThat(await(first).confirmed()).isTrue();
        assertThat(second).isNotDone();
        eventually("read round 2 has begun", consensus::readCount, it -> it == 2);
        consensus.read(1).confirmed(1);
        assertThat(second).isNotDone();
        applyOne();
        assertThat(await(second).confirmed()).isTrue();
        assertThat(await(third).confirmed()).isTrue();
    }

    @Test
    void aSlowReadIndexCountsUntilTheRequestDeadline() {
        var timerRan = replica.awaitApplied(1);
        time.advance(Duration.ofSeconds(1));
        var read = replica.readIndex();
        eventually("read round 1 has begun", consensus::readCount, it -> it == 1);
        time.advance(TIMEOUT.minusSeconds(1));
        await(timerRan);
        consensus.read(0).confirmed(0);
        assertThat(await(read).confirmed()).isTrue();
    }

    @Test
    void aReadWithoutAnAnswerFailsAtItsDeadline() {
        var read = replica.readIndex();
        loseLeader();
        time.advance(TIMEOUT);
        assertThat(await(read)).isEqualTo(new Outcome.ReadIndex(Optional.of(RaftRefusal.NO_LEADER), true));
    }

    @Test
    void aReadRefusedForWantOfALeaderWaitsForTheNext() {
        var read = replica.readIndex();
        loseLeader();
        consensus.read(0).refused(RaftRefusal.NO_LEADER);
        findLeader();
        eventually("read round 2 has begun", consensus::readCount, it -> it == 2);
        consensus.read(1).confirmed(0);
        assertThat(await(read).confirmed()).isTrue();
    }

    @Test
    void aMembershipChangeReturnsTheMembershipOrItsRejection() {
        var change = new MembershipChange.AddVoter(new MemberId(2), List.of("http://b:2380"));
        var after = Membership.EMPTY.after(change);
        var changed = replica.change(change);
        change(change, consensus.proposal(0).data(), Optional.empty(), after);
        assertThat(await(changed)).isEqualTo(new Outcome.Change.Changed(after));
        assertThat(replica.state().members().list()).hasSize(1);
        assertThat(replica.state().v2().index()).isEqualTo(1);

        var again = replica.change(change);
        var refusal = Optional.of(ChangeRefusal.MEMBER_EXISTS);
        change(change, consensus.proposal(1).data(), refusal, after);
        assertThat(await(again)).isEqualTo(new Outcome.Change.Rejected(ChangeRefusal.MEMBER_EXISTS));
        assertThat(replica.state().v2().index()).isEqualTo(1);
    }

    @Test
    void aRestartResumesFromTheStateFile() throws IOException {
        var change = new MembershipChange.AddVoter(SELF, List.of("http://a:2380"));
        change(change, Bytes.EMPTY, Optional.empty(), Membership.EMPTY.after(change));
        apply(encoded(new Command.PublishMember(SELF, "one", List.of("http://a:2379"))));
        apply(encoded(put("a")));
        replica.endOfBatch();
        replica.close();
        replica = replica("state");
        assertThat(replica.recovered().position().index()).isEqualTo(3);
        assertThat(replica.recovered().membership()).isEqualTo(Membership.EMPTY.after(change));
        assertThat(replica.durableIndex()).isEqualTo(3);
        assertThat(replica.state().appliedIndex()).isEqualTo(3);
        assertThat(replica.state().kv().revision()).isEqualTo(2);
        assertThat(replica.state().v2().index()).isEqualTo(2);
        assertThat(replica.state().members().list().getFirst().name()).isEqualTo("one");
    }

    /** A restarted member replays entries that it proposed before the restart. */
    @Test
    void anEntryFromBeforeARestartCompletesNoProposal() throws IOException {
        var _ = replica.execute(put("a"));
        var earlier = consensus.proposal(0).data();
        replica.close();
        time.advance(Duration.ofMillis(1));
        open();
        var future = replica.execute(put("b"));
        apply(earlier);
        replica.endOfBatch();
        assertThat(replica.state().kv().revision()).isEqualTo(2);
        assertThat(future).isNotDone();
    }

    @Test
    void aSnapshotFromTheLeaderReplacesTheState() throws IOException {
        for (int i = 0; i < 100; i++) {
            apply(encoded(put("k" + i)));
        }
        replica.endOfBatch();
        try (var follower = replica("follower");
                var image = replica.capture();
                var writer = follower.receive(image.metadata())) {
            var view = follower.state().kv();
            var awaited = follower.awaitApplied(100);
            var piece = ByteBuffer.allocate(500);
            while (image.read(piece) >= 0) {
                writer.write(piece.flip());
                piece.clear();
            }
            assertThat(view.revision()).isEqualTo(1);
            writer.seal();
            writer.install();
            assertThat(view.revision()).isEqualTo(101);
            assertThat(await(awaited).confirmed()).isTrue();
            assertThat(follower.durableIndex()).isEqualTo(100);
            assertThat(view.hash(101)).isEqualTo(replica.state().kv().hash(101));
        }
    }

    @Test
    void theStateIsSyncedOffTheApplyThread() {
        for (int i = 0; i < 10_000; i++) {
            apply(encoded(put("k" + i % 10)));
        }
        replica.endOfBatch();
        eventually("all entries are durable", replica::durableIndex, it -> it == 10_000);
    }

    @Test
    void closingCompletesAllPendingRequests() {
        var proposed = replica.execute(put("a"));
        loseLeader();
        var waiting = replica.execute(put("b"));
        var read = replica.readIndex();
        replica.close();
        assertThat(await(proposed)).isInstanceOf(Outcome.Unknown.class);
        assertThat(await(waiting)).isEqualTo(new Outcome.NotApplied(RaftRefusal.STOPPED));
        assertThat(await(read).refusal()).contains(RaftRefusal.STOPPED);
        assertThat(await(replica.execute(put("c")))).isEqualTo(new Outcome.NotApplied(RaftRefusal.STOPPED));
    }

    private LocalReplica replica(String name) throws IOException {
        var fatal = new FatalHandler() {
            @Override
            public void failed(String what, Throwable cause) {
                throw new AssertionError(what, cause);
            }

            @Override
            public void removed() {}
        };
        var settings = new ReplicaSettings(SELF, new ClusterId(7), Duration.ofSeconds(1), -1, time, fatal);
        return LocalReplica.open(settings, Storage.open(folder.resolve(name)));
    }

    private void loseLeader() {
        replica.roleChanged(new StateMachine.RoleChange(RaftRole.FOLLOWER, 2, MemberId.NONE));
    }

    private void findLeader() {
        replica.roleChanged(new StateMachine.RoleChange(RaftRole.FOLLOWER, 3, new MemberId(2)));
    }

    private void apply(Bytes data) {
        replica.apply(new RaftEntry(++index, 1, EntryKind.COMMAND, data));
    }

    private void applyOne() {
        apply(encoded(put("x")));
        replica.endOfBatch();
    }

    private void change(MembershipChange change, Bytes context, Optional<ChangeRefusal> refusal, Membership after) {
        var entry = new RaftEntry(++index, 1, EntryKind.MEMBERSHIP, Bytes.EMPTY);
        replica.changeMembership(entry, new StateMachine.AppliedChange(change, context, refusal), after);
        replica.endOfBatch();
    }

    private static Bytes encoded(Command command) {
        return CommandCodec.encode(new ProposalId(new MemberId(9), 1), command);
    }

    private static Command put(String key) {
        return new Command.Write(new Operation.Put(Bytes.utf8(key), Bytes.utf8("v"), 0, false, false, false));
    }

    private static Rejection rejection(CompletableFuture<Outcome> future) {
        return await(future) instanceof Outcome.Applied(ApplyResult.Refused(var rejection), var _, var _)
                ? rejection
                : Rejection.NOT_LEADER;
    }

    private static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(TestTimeouts.seconds(20), TimeUnit.SECONDS).join();
    }
}
