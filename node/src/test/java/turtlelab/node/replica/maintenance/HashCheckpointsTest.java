package turtlelab.node.replica.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.corruption.HashCheckpoint;
import turtlelab.node.storage.Storage;

class HashCheckpointsTest {
    private final ReplicatedState state = ReplicatedState.open(Storage.inMemory());
    private final HashCheckpoints checkpoints = new HashCheckpoints();

    private HashCheckpoint add(long index) {
        var hashCheckpoint = state.checkpoint(index);
        checkpoints.add(hashCheckpoint);
        return hashCheckpoint;
    }

    @Test
    void aLaterRequestFindsTheCheckpoint() {
        var hashCheckpoint = add(5);
        add(7);
        assertThat(checkpoints.at(5).join()).contains(hashCheckpoint);
    }

    @Test
    void earlyRequestsWaitAndAllComplete() {
        var first = checkpoints.at(5);
        var missed = checkpoints.at(6);
        var second = checkpoints.at(7);
        var again = checkpoints.at(7);
        assertThat(second).isNotDone();
        var five = add(5);
        assertThat(first.join()).contains(five);
        assertThat(second).isNotDone();
        var seven = add(7);
        assertThat(missed.join()).isEmpty();
        assertThat(second.join()).contains(seven);
        assertThat(again.join()).contains(seven);
    }

    @Test
    void aCheckpointSkippedByASnapshotIsMissing() {
        add(9);
        assertThat(checkpoints.at(5).join()).isEmpty();
    }

    @Test
    void onlyTheLastFewAreKept() {
        LongStream.rangeClosed(1, 9).forEach(this::add);
        assertThat(checkpoints.at(1).join()).isEmpty();
        assertThat(checkpoints.at(6).join()).isPresent();
    }

    @Test
    void requestsForFutureCheckpointsAreBounded() {
        assertThat(LongStream.range(0, 100)
                        .filter(index -> !checkpoints.at(index).isDone())
                        .count())
                .isEqualTo(64);
    }
}
