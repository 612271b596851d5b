package turtlelab.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.CapturedLog;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.concurrent.ThreadWorkerFactory;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.index.KeyMemory;

/** Tests the log lines about slow work at their thresholds, with a manual clock. */
class SlowWarningsTest {
    private static final String SLOW_APPLY = "apply request took too long";

    private final ManualNodeTime time = new ManualNodeTime();
    private final ApplyMetrics metrics = new ApplyMetrics(time, Duration.ofMillis(100));

    @AutoClose
    private final CapturedLog log = new CapturedLog();

    @Test
    void aSlowWriteIsLoggedWithItsKeyAsTextAndWithoutItsValue() {
        applyIn(100);
        assertThat(log.linesWith(SLOW_APPLY)).isEmpty();
        applyIn(101);
        assertThat(log.linesWith(SLOW_APPLY))
                .singleElement()
                .asString()
                .endsWith("took 101 ms, expected less than 100 ms, request: put key:\"a\\nb\" value_size:6");
    }

    @Test
    void oneLineASecondIsLoggedAndAllAreCounted() {
        for (int i = 0; i < 6; i++) {
            applyIn(200);
        }
        assertThat(log.linesWith(SLOW_APPLY))
                .hasSize(2)
                .last()
                .asString()
                .endsWith("(4 more since the last such line)");
        assertThat(metrics.now().slow()).isEqualTo(6);
    }

    @Test
    void aReadIndexIsSlowAfterHalfASecondAndThenTimesOut() {
        var leader = new LeaderTracker(time);
        leader.connect(new ManualConsensus());
        leader.changed(new StateMachine.RoleChange(RaftRole.FOLLOWER, 1, new MemberId(2)));
        var completions = new CompletionExecutor(ThreadWorkerFactory.INSTANCE);
        var reads =
                new ReadIndexBatcher(leader, completions, Duration.ofSeconds(7).toNanos());
        var _ = reads.next();
        var counts = new ArrayList<List<Integer>>();
        for (int millis : List.of(500, 1, 7_000)) {
            time.advance(Duration.ofMillis(millis));
            reads.tick();
            counts.add(List.of(
                    log.linesWith("waiting for ReadIndex response took too long")
                            .size(),
                    log.linesWith("timed out waiting for read index response").size()));
        }
        completions.close();
        assertThat(counts).containsExactly(List.of(0, 0), List.of(1, 0), List.of(2, 1));
    }

    @Test
    void aLongLoadLogsItsProgress() {
        var monitor = new LoadMonitor(time, 4);
        for (int row = 0; row < 3; row++) {
            time.advance(Duration.ofSeconds(1));
            monitor.addRow(new KeyMemory(0, 0));
        }
        assertThat(log.linesWith("loading the stored data"))
                .singleElement()
                .asString()
                .endsWith("2 of 4 records (50%)");
    }

    private void applyIn(int millis) {
        var put = new Operation.Put(Bytes.utf8("a\nb"), Bytes.utf8("secret"), 0, false, false, false);
        metrics.timed(new Command.Write(put), () -> {
            time.advance(Duration.ofMillis(millis));
            return put;
        });
    }
}
