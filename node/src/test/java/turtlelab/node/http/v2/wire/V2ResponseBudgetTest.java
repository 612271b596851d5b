package turtlelab.node.http.v2.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class V2ResponseBudgetTest {
    private static final int VALUE_BYTES = 1_000_000;

    private static final class FakeResponse implements V2ResponseBudget.Response {
        private final String value;
        int shortenings;

        FakeResponse(String value) {
            this.value = value;
        }

        @Override
        public List<String> texts() {
            return List.of(value);
        }

        @Override
        public void shortenTimeout() {
            shortenings++;
        }
    }

    @Test
    void responsesThatShareAValueCountItOnce() {
        var budget = new V2ResponseBudget(VALUE_BYTES + 2 * V2ResponseBudget.WRITER_BYTES);
        var shared = "v".repeat(VALUE_BYTES);
        var first = new FakeResponse(shared);
        var second = new FakeResponse(shared);
        var other = new FakeResponse("v".repeat(VALUE_BYTES));

        assertThat(budget.tryAcquire(first)).isTrue();
        assertThat(budget.tryAcquire(second)).isTrue();
        budget.release(first);
        assertThat(budget.tryAcquire(other)).isFalse();
        budget.release(second);
        assertThat(budget.tryAcquire(other)).isTrue();
        budget.release(other);
    }

    @Test
    void halfOfTheBudgetShortensTheTimeoutsOfEarlierResponsesOnce() {
        var budget = new V2ResponseBudget(3 * V2ResponseBudget.WRITER_BYTES);
        var finished = new FakeResponse("");
        var responses = List.of(new FakeResponse(""), new FakeResponse(""), new FakeResponse(""));
        assertThat(budget.tryAcquire(finished)).isTrue();
        budget.release(finished);

        assertThat(budget.tryAcquire(responses.get(0))).isTrue();
        assertThat(responses.get(0).shortenings).isZero();
        assertThat(budget.tryAcquire(responses.get(1))).isTrue();
        assertThat(responses).extracting(it -> it.shortenings).containsExactly(1, 1, 0);
        assertThat(budget.tryAcquire(responses.get(2))).isTrue();

        assertThat(responses).extracting(it -> it.shortenings).containsExactly(1, 1, 1);
        assertThat(finished.shortenings).isZero();
        responses.forEach(budget::release);
    }

    @Test
    void aRefusalShortensTheTimeoutsBelowHalfOfTheBudgetToo() {
        var budget = new V2ResponseBudget(VALUE_BYTES);
        var small = new FakeResponse("");
        var large = new FakeResponse("v".repeat(VALUE_BYTES));

        assertThat(budget.tryAcquire(small)).isTrue();
        assertThat(budget.tryAcquire(large)).isFalse();

        assertThat(small.shortenings).isOne();
        assertThat(large.shortenings).isZero();
        budget.release(small);
    }
}
