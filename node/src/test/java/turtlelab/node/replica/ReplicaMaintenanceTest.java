package turtlelab.node.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.storage.Storage;

/** Tests the quota and the maintenance of a member's state file, with manual consensus. */
class ReplicaMaintenanceTest {
    private static final MemberId SELF = new MemberId(1);
    private static final int WRITES = 20_000;

    @TempDir
    private Path folder;

    private final ManualNodeTime time = new ManualNodeTime();
    private final ManualConsensus consensus = new ManualConsensus();
    private LocalReplica replica;
    private long index;

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void whatDoesNotFitIntoTheQuotaRaisesAnAlarmInsteadOfBeingProposed() throws IOException {
        open(100_000);
        var future = replica.execute(put("k", 100_000));
        assertThat(consensus.proposed()).isEqualTo(1);
        assertThat(future).as("before the alarm is on").isNotDone();
        apply(consensus.proposal(0).data());
        replica.endOfBatch();
        assertThat(await(future))
                .isInstanceOfSatisfying(
                        Outcome.Applied.class,
                        applied -> assertThat(applied.result()).isEqualTo(new ApplyResult.Refused(Rejection.NO_SPACE)));
        assertThat(replica.state().alarms()).containsExactly(new RaisedAlarm(SELF, Alarm.NOSPACE));
        await(replica.execute(put("k", 100_000)));
        assertThat(consensus.proposed()).as("once is enough").isEqualTo(1);
        var _ = replica.execute(put("k", 1));
        assertThat(consensus.proposed())
                .as("what fits is for the state to decide")
                .isEqualTo(2);
    }

    @Test
    void aMemberThatOthersHaveFilledRaisesTheAlarmToo() throws IOException {
        open(1);
        for (int i = 0; i < WRITES; i++) {
            apply(encoded(put("k" + i, 1)));
        }
        replica.endOfBatch();
        eventually("proposal 1 is made", consensus::proposed, it -> it == 1);
    }

    @Test
    void withoutAQuotaNothingIsTooMuch() throws Exception {
        open(-1);
        var large = put("k", 1_000_000);
        var _ = replica.execute(large);
        assertThat(CommandCodec.decode(consensus.proposal(0).data()).command()).isEqualTo(large);
    }

    @Test
    void aCompactionGoesOnWhileNothingIsApplied() throws IOException {
        open(-1);
        for (int i = 0; i < WRITES; i++) {
            apply(encoded(put("k" + i % 10, 1)));
        }
        apply(encoded(new Command.Compact(1 + WRITES)));
        replica.endOfBatch();
        await(replica.maintenance().compacted());
        assertThat(await(replica.maintenance().kvHash(0)))
                .isInstanceOfSatisfying(
                        KvHash.Hashed.class,
                        hash -> assertThat(hash.compacted()).isEqualTo(1 + WRITES));
    }

    @Test
    void defragmentingReclaimsFreedSpace() throws IOException {
        open(-1);
        for (int i = 0; i < WRITES; i++) {
            apply(encoded(put("k", 1000)));
            replica.endOfBatch();
        }
        var before = replica.state().size().allocated();
        apply(encoded(new Command.Compact(1 + WRITES)));
        replica.endOfBatch();
        await(replica.maintenance().compacted());
        await(replica.maintenance().defragment());
        assertThat(before).isGreaterThan(10_000_000);
        assertThat(replica.state().size().allocated()).isLessThan(before / 10);
        replica.close();
        open(-1);
        assertThat(replica.state().kv().revision()).isEqualTo(1 + WRITES);
    }

    @Test
    void defragmentingRewritesYoungSparseChunksBehindOldFullOnes() throws IOException {
        open(-1);
        for (int i = 0; i < 6_000; i++) {
            apply(encoded(put("k" + i, 10_000)));
            replica.endOfBatch();
        }
        for (int i = 3_000; i < 6_000; i++) {
            if (i % 4 > 0) {
                apply(encoded(new Command.Write(new Operation.Delete(KeyRange.single(Bytes.utf8("k" + i)), false))));
            }
        }
        apply(encoded(new Command.Compact(1 + index)));
        replica.endOfBatch();
        await(replica.maintenance().compacted());

        await(replica.maintenance().defragment());

        assertThat(replica.state().size().allocated()).isBetween(37_500_000L, 39_500_000L);
    }

    /** The entry will be replayed from the log, so its partial effects must not be on disk. */
    @Test
    void whatWasLeftHalfAppliedIsNotWritten() throws IOException {
        open(-1);
        apply(encoded(put("k", 1)));
        replica.endOfBatch();
        replica.commit();
        apply(encoded(put("k", 1)));
        replica.endOfBatch();
        replica.stopped(false);
        replica.close();
        open(-1);
        assertThat(replica.recovered().index()).isEqualTo(1);
        assertThat(replica.state().kv().revision()).isEqualTo(2);
    }

    @Test
    void aGracefulShutdownWritesEverythingApplied() throws IOException {
        open(-1);
        apply(encoded(put("k", 1)));
        replica.endOfBatch();
        apply(encoded(put("k", 1)));
        replica.endOfBatch();
        replica.stopped(true);
        replica.close();
        open(-1);
        assertThat(replica.recovered().index()).isEqualTo(2);
        assertThat(replica.state().kv().revision()).isEqualTo(3);
    }

    private void open(long quotaBytes) throws IOException {
        var fatal = new FatalHandler() {
            @Override
            public void failed(String what, Throwable cause) {
                throw new AssertionError(what, cause);
            }

            @Override
            public void removed() {}
        };
        var settings = new ReplicaSettings(SELF, new ClusterId(7), Duration.ofSeconds(1), quotaBytes, time, fatal);
        replica = LocalReplica.open(settings, Storage.open(folder.resolve("state")));
        replica.connect(consensus);
        replica.roleChanged(new RoleChange(RaftRole.LEADER, 1, SELF));
    }

    private void apply(Bytes data) {
        replica.apply(new RaftEntry(++index, 1, EntryKind.COMMAND, data));
    }

    private static Bytes encoded(Command command) {
        return CommandCodec.encode(new ProposalId(new MemberId(9), 1), command);
    }

    private static Command put(String key, int bytes) {
        var value = Bytes.wrap(new byte[bytes]);
        return new Command.Write(new Operation.Put(Bytes.utf8(key), value, 0, false, false, false));
    }

    private static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(TestTimeouts.seconds(20), TimeUnit.SECONDS).join();
    }
}
