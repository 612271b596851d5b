package turtlelab.node.base.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DutyTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final int LIMIT_SECONDS = 30;

    @Test
    void closingEndsTheRestThatItIsIn() throws Exception {
        var goesOn = new CompletableFuture<Boolean>();
        var duty = Duty.start("resting", it -> goesOn.complete(it.rest(LONG)));
        duty.close();
        assertThat(goesOn.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void afterARestItGoesOnUnderItsName() throws Exception {
        var turns = new CountDownLatch(3);
        var name = new CompletableFuture<String>();
        try (var _ =
                Duty.start(
                        "counting",
                        it -> {
                            name.complete(Thread.currentThread().getName());
                            while (it.rest(Duration.ofNanos(1))) {
                                turns.countDown();
                            }
                        })) {
            assertThat(turns.await(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(name.join()).isEqualTo("counting");
    }

    /**
 * A request to other members may be in progress, with its own deadline.
 */
    @Test
    void closingDoesNotWaitForATurnThatTakesLong() throws Exception {
        var answer = new CompletableFuture<Void>();
        var duty = Duty.start("asking", _ -> answer.join());
        duty.close();
        assertThat(answer).isNotDone();
        answer.complete(null);
    }
}
