package turtlelab.common.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class InParallelTest {

    @Test
    void resultsComeInTheOrderOfTheItems() throws InterruptedException {
        assertThat(InParallel.map(List.of(3, 1, 2), n -> n * 10)).containsExactly(30, 10, 20);
    }

    @Test
    void allItemsRunConcurrently() throws InterruptedException {
        var barrier = new CyclicBarrier(3);
        InParallel.forEach(List.of(1, 2, 3), _ -> await(barrier));
        assertThat(barrier.isBroken()).isFalse();
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await(TestTimeouts.seconds(10), TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void everyFailureIsReported() {
        assertThatThrownBy(() -> InParallel.forEach(List.of("a", "b", "ok"), this::failUnlessOk))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("a")
                .satisfies(e -> assertThat(e.getSuppressed()).hasSize(1));
    }

    private void failUnlessOk(String word) {
        if (!word.equals("ok")) {
            throw new IllegalStateException(word);
        }
    }
}
