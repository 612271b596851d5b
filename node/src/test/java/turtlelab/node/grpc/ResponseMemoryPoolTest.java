package turtlelab.node.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Steps are of 16 KiB: three of them fit. */
class ResponseMemoryPoolTest {
    private static final int STEP = 16 * 1024;
    private static final Duration LONG = Duration.ofMinutes(1);

    private final ResponseMemoryPool budget = new ResponseMemoryPool(3 * STEP, LONG);

    @Test
    void smallResponsesAreNotCounted() {
        assertThat(budget.share().tryReserve(ResponseMemoryPool.FREE_BYTES)).isTrue();
        assertThat(budget.reserved()).isZero();
    }

    @Test
    void allSharesDrawOnOneBudget() {
        var one = budget.share();
        var other = budget.share();
        assertThat(one.tryReserve(2 * STEP)).isTrue();
        assertThat(other.tryReserve(2 * STEP)).isFalse();
        one.close();
        one.close();
        assertThat(budget.reserved()).isZero();
        assertThat(other.tryReserve(2 * STEP)).isTrue();
    }

    @Test
    void aShareGrowsAsMoreIsRead() {
        var share = budget.share();
        for (int i = 0; i < 48; i++) {
            assertThat(share.tryReserve(1024)).isTrue();
        }
        assertThat(share.tryReserve(1)).isFalse();
        assertThat(budget.reserved()).isEqualTo(3 * STEP);
    }

    @Test
    void aClosedShareReservesNothing() {
        var share = budget.share();
        share.close();
        assertThat(share.tryReserve(1)).isFalse();
    }

    @Test
    void aWaiterHoldsNothingUntilMemoryIsGranted() {
        var first = budget.share();
        var second = budget.share();
        assertThat(first.tryReserve(2 * STEP)).isTrue();
        assertThat(second.tryReserve(STEP + 1)).isFalse();
        var turn = second.awaitMore();
        assertThat(turn).isCompletedWithValue(true); // One step more than it had.
        assertThat(second.tryReserve(2 * STEP)).isFalse();
        turn = second.awaitMore();
        assertThat(turn).isNotDone();
        assertThat(budget.reserved()).isEqualTo(2 * STEP);
        first.close();
        assertThat(turn).isCompletedWithValue(true);
        assertThat(budget.reserved()).isEqualTo(2 * STEP);
        assertThat(second.tryReserve(3 * STEP)).isTrue();
    }

    @Test
    void allWaitersAreServedInOrder() {
        var first = budget.share();
        assertThat(first.tryReserve(3 * STEP)).isTrue();
        var second = budget.share().awaitMore();
        var third = budget.share().awaitMore();
        assertThat(second).isNotDone();
        assertThat(third).isNotDone();
        first.close();
        assertThat(second).isCompletedWithValue(true);
        assertThat(third).isCompletedWithValue(true);
    }

    @Test
    void aTimedOutWaiterUnblocksTheNext() {
        var impatient = new ResponseMemoryPool(3 * STEP, Duration.ofMillis(1));
        var first = impatient.share();
        assertThat(first.tryReserve(3 * STEP)).isTrue();
        assertThat(impatient.share().awaitMore().join()).isFalse();
        first.close();
        assertThat(impatient.reserved()).isZero();
    }

    @Test
    void aShareClosedWhileWaitingLeaksNothing() {
        var first = budget.share();
        var second = budget.share();
        assertThat(first.tryReserve(3 * STEP)).isTrue();
        var turn = second.awaitMore();
        second.close();
        first.close();
        assertThat(turn).isCompletedWithValue(false);
        assertThat(budget.reserved()).isZero();
    }

    @Test
    void whatNeverFitsDoesNotWait() {
        var share = budget.share();
        assertThat(share.tryReserve(3 * STEP)).isTrue();
        assertThat(share.tryReserve(1)).isFalse();
        assertThat(share.awaitMore()).isCompletedWithValue(false);
    }
}
