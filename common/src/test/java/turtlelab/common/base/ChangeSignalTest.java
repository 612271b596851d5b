package turtlelab.common.base;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ChangeSignalTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final ChangeSignal changes = new ChangeSignal();

    @Test
    void eachListenerIsWokenOnceByAnyNumberOfChanges() throws InterruptedException {
        var listeners = List.of(changes.listen(), changes.listen());
        for (var it : listeners) {
            assertThat(it.await(Duration.ZERO)).as("the first wait").isTrue();
        }
        changes.signal();
        changes.signal();

        for (var it : listeners) {
            assertThat(it.await(Duration.ZERO)).isTrue();
            assertThat(it.await(Duration.ZERO)).isFalse();
        }
    }

    @Test
    void aSignalEndsTheWaitOfAnotherThread() throws Exception {
        var listener = changes.listen();
        var _ = listener.await(Duration.ZERO);
        var wait = new FutureTask<>(() -> listener.await(LONG));
        var thread = Thread.ofPlatform().daemon().start(wait);
        eventually("the thread waits", () -> thread.getState() == Thread.State.TIMED_WAITING);

        changes.signal();

        assertThat(wait).succeedsWithin(TestTimeouts.ofSeconds(30)).isEqualTo(true);
    }

    @Test
    void pausesWithoutASignalGrowToTheLimitAndAChangeResetsThem() throws InterruptedException {
        var waiter = new ChangeWaiter(changes, Clock.SYSTEM);
        var lengths = new ArrayList<Integer>();
        for (int round = 0; round < 6; round++) {
            if (round == 4) {
                changes.signal();
            }
            var tests = new AtomicInteger();
            waiter.await(Duration.ofNanos(1), Duration.ofNanos(20), () -> tests.incrementAndGet() < 0);
            lengths.add(tests.get());
        }

        assertThat(lengths).containsExactly(0, 4, 16, 20, 0, 4);
    }
}
