package turtlelab.node.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;

class BackgroundTaskTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final int LIMIT_SECONDS = TestTimeouts.seconds(30);

    @Test
    void closingCutsAPauseShort() throws Exception {
        var goesOn = new CompletableFuture<Boolean>();
        var task = BackgroundTask.start("resting", it -> goesOn.complete(it.pause(LONG)));
        task.close();
        assertThat(goesOn.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void afterAPauseItContinuesOnItsNamedThread() throws Exception {
        var turns = new CountDownLatch(3);
        var name = new CompletableFuture<String>();
        try (var _ = BackgroundTask.start("counting", it -> {
            name.complete(Thread.currentThread().getName());
            while (it.pause(Duration.ofNanos(1))) {
                turns.countDown();
            }
        })) {
            assertThat(turns.await(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(name.join()).isEqualTo("counting");
    }

    /** A request to other members may be in progress, with its own deadline. */
    @Test
    void closingDoesNotWaitForASlowIteration() throws Exception {
        var answer = new CompletableFuture<Void>();
        var task = BackgroundTask.start("asking", _ -> answer.join());
        task.close();
        assertThat(answer).isNotDone();
        answer.complete(null);
    }
}
