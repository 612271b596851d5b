package turtlelab.node.listener.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.replica.ManualNodeTime;

class UploadBudgetTest {
    private static final int TOTAL_BYTES = 1 << 20;

    private final HeapTotal total = new HeapTotal(TOTAL_BYTES);
    private final ManualNodeTime time = new ManualNodeTime();
    private final UploadBudget budget = new UploadBudget(total, 100, Duration.ofMillis(1), time);

    @Test
    void oneBodyAtATimeOverdrawsAFullBudget() {
        try (var holder = budget.open()) {
            assertThat(holder.tryGrow(100)).isTrue();
            assertThat(holder.isOverdrawing()).isFalse();
            try (var first = budget.open();
                    var second = budget.open()) {
                assertThat(first.tryGrow(1_000)).isTrue();
                assertThat(second.tryGrow(1)).isFalse();
            }
            try (var next = budget.open()) {
                assertThat(next.tryGrow(1_000)).isTrue();
            }
        }
        assertThat(total.free()).isEqualTo(TOTAL_BYTES);
    }

    @Test
    void anOverdraftHasATimeLimit() {
        try (var body = budget.open()) {
            assertThat(body.tryGrow(1_000)).isTrue();
            time.advance(RequestBudget.RECEIVE_TIMEOUT.minusSeconds(1));
            assertThat(body.tryGrow(1_000)).isTrue();
            assertThat(body.isOverdue()).isFalse();
            time.advance(Duration.ofSeconds(1));
            assertThat(body.isOverdue()).isTrue();
        }
    }
}
