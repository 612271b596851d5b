package turtlelab.node.http.v2.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.ResponseMemoryPool;

class V2ResponseBudgetTest {
    private static final int VALUE_BYTES = 1_000_000;

    private final ResponseMemoryPool pool = new ResponseMemoryPool(
            new RequestLimits(128, 1, VALUE_BYTES + 2 * V2ResponseBudget.WRITER_BYTES, 1, Duration.ZERO));
    private final V2ResponseBudget budget = new V2ResponseBudget(pool);
    private final List<String> value = List.of("v".repeat(VALUE_BYTES));
    private final List<String> otherValue = List.of("w".repeat(VALUE_BYTES));

    @Test
    void responsesThatShareAValueCountItOnce() {
        var first = budget.open();
        var second = budget.open();
        var other = budget.open();
        assertThat(first.tryAcquire(value)).isTrue();
        assertThat(second.tryAcquire(value)).isTrue();
        first.release(value);
        assertThat(other.tryAcquire(otherValue)).isFalse();
        second.release(value);
        assertThat(other.tryAcquire(otherValue)).isTrue();
        other.release(otherValue);
    }

    @Test
    void neitherAnUnusedTurnNorAClosedReservationBlocksTheQueue() {
        var holder = budget.open();
        var idle = budget.open();
        var closed = budget.open();
        assertThat(holder.tryAcquire(value)).isTrue();
        assertThat(idle.tryAcquire(otherValue)).isFalse();
        assertThat(closed.tryAcquire(otherValue)).isFalse();
        var turns = new ArrayList<String>();
        idle.runInTurn(() -> turns.add("idle"), Runnable::run);
        closed.close();
        closed.runInTurn(() -> turns.add("closed"), Runnable::run);
        assertThat(pool.waiterCount()).isOne();

        holder.release(value);
        assertThat(turns).containsExactly("closed", "idle");
        assertThat(pool.waiterCount()).isZero();
    }
}
