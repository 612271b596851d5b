package turtlelab.node.base.concurrent;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import turtlelab.common.base.TestTimeouts;

@Isolated("It occupies the scheduler of virtual threads.")
final class TimeSliceTest {
    private final AtomicBoolean isFinished = new AtomicBoolean();

    @Test
    void aNewThreadStartsWhileMoreThreadsAreBusyThanThereAreCpus() throws InterruptedException {
        try {
            for (int busy = 0; busy < Runtime.getRuntime().availableProcessors() + 4; busy++) {
                var started = new CountDownLatch(1);
                Thread.ofVirtual().start(() -> spin(started));

                assertThat(started.await(TestTimeouts.seconds(30), SECONDS))
                        .as("a thread starts beside %d busy ones", busy)
                        .isTrue();
            }
        } finally {
            isFinished.set(true);
        }
    }

    private void spin(CountDownLatch started) {
        started.countDown();
        var slice = new TimeSlice();
        while (!isFinished.get()) {
            slice.pauseIfExpired();
        }
    }
}
