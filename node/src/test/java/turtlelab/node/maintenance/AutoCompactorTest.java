package turtlelab.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.Operation;

/** Tests etcd 3.4's auto compaction rules with a manual clock. */
class AutoCompactorTest {
    private final ManualNodeTime time = new ManualNodeTime();

    @Test
    void aShortPeriodIsKeptAndCompactedOncePerPeriod() {
        var compactor = new PeriodicCompactor(Duration.ofMinutes(10), time.nanos(), 1);
        assertThat(compactor.pollInterval()).isEqualTo(Duration.ofMinutes(1));
        assertThat(minutes(compactor, 9, true))
                .as("not within the first period")
                .isEmpty();
        assertThat(minutes(compactor, 1, true))
                .as("to what was newest at the start")
                .containsExactly(1L);
        assertThat(minutes(compactor, 9, true)).isEmpty();
        assertThat(minutes(compactor, 1, true))
                .as("to what was newest a period and a look ago")
                .containsExactly(10L);
    }

    @Test
    void aLongPeriodIsCompactedHourlyOnceItHasPassed() {
        var compactor = new PeriodicCompactor(Duration.ofHours(5), time.nanos(), 1);
        assertThat(compactor.pollInterval()).isEqualTo(Duration.ofMinutes(6));
        var compacted = new ArrayList<Long>();
        for (int look = 1; look <= 70; look++) {
            compacted.addAll(minutes(compactor, 1, true));
        }
        assertThat(compacted).containsExactly(1L, 10L, 20L);
    }

    @Test
    void onlyTheLeaderCompactsButAllMembersSample() {
        var compactor = new PeriodicCompactor(Duration.ofMinutes(10), time.nanos(), 1);
        assertThat(minutes(compactor, 30, false)).isEmpty();
        assertThat(minutes(compactor, 1, true))
                .as("a period before it began to lead")
                .containsExactly(21L);
    }

    @Test
    void aFailedCompactionIsRetriedAtTheNextPoll() {
        var compactor = new PeriodicCompactor(Duration.ofMinutes(10), time.nanos(), 1);
        minutes(compactor, 9, true);
        time.advance(compactor.pollInterval());
        assertThat(compactor.poll(time.nanos(), 11, true)).isEqualTo(OptionalLong.of(1));
        time.advance(compactor.pollInterval());
        assertThat(compactor.poll(time.nanos(), 12, true)).isEqualTo(OptionalLong.of(1));
    }

    @Test
    void aNumberOfRevisionsIsKept() {
        var compactor = new RevisionCompactor(100);
        assertThat(compactor.pollInterval()).isEqualTo(Duration.ofMinutes(5));
        assertThat(compactor.poll(0, 100, true)).isEmpty();
        assertThat(compactor.poll(0, 150, false)).isEmpty();
        assertThat(compactor.poll(0, 150, true)).isEqualTo(OptionalLong.of(50));
        compactor.compacted(0, 50);
        assertThat(compactor.poll(0, 150, true)).as("nothing new").isEmpty();
        assertThat(compactor.poll(0, 151, true)).isEqualTo(OptionalLong.of(51));
    }

    @Test
    void theTaskCompactsTheStore() throws InterruptedException {
        var replica = new FakeReplica();
        for (int i = 0; i < 20; i++) {
            var _ = replica.execute(
                    new Command.Write(new Operation.Put(Bytes.utf8("k"), Bytes.EMPTY, 0, false, false, false)));
        }
        var compactor = new RevisionCompactor(5);
        AutoCompaction.compactIfDue(replica, compactor, time);
        assertThat(replica.state().kv().compactedRevision()).isEqualTo(16);
        assertThat(compactor.poll(0, 21, true)).as("noted as done").isEmpty();
    }

    /**
     * Polls at the policy's interval while the revision grows by one; returns the compaction
     * targets.
     */
    private List<Long> minutes(AutoCompactor compactor, int polls, boolean isLeader) {
        var compacted = new ArrayList<Long>();
        for (int i = 0; i < polls; i++) {
            time.advance(compactor.pollInterval());
            var revision = 1 + time.nanos() / compactor.pollInterval().toNanos();
            compactor.poll(time.nanos(), revision, isLeader).ifPresent(to -> {
                compacted.add(to);
                compactor.compacted(time.nanos(), to);
            });
        }
        return compacted;
    }
}
