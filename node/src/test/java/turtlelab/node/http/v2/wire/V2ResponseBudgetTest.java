package turtlelab.node.http.v2.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class V2ResponseBudgetTest {
    private static final int VALUE_BYTES = 1_000_000;

    @Test
    void responsesThatShareAValueCountItOnce() {
        var budget = new V2ResponseBudget(VALUE_BYTES + 2 * V2ResponseBudget.WRITER_BYTES);
        var shared = List.of("v".repeat(VALUE_BYTES));
        var other = List.of("v".repeat(VALUE_BYTES));

        assertThat(budget.tryAcquire(shared)).isTrue();
        assertThat(budget.tryAcquire(shared)).isTrue();
        budget.release(shared);
        assertThat(budget.tryAcquire(other)).isFalse();
        budget.release(shared);
        assertThat(budget.tryAcquire(other)).isTrue();
    }
}
