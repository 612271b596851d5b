package turtlelab.classroom.seat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import turtlelab.common.base.Clock;

/** Tests of the order, the positions and the deadline of queued starts. */
@Timeout(60)
class StartQueueTest {
    @Test
    void startsWaitInOrderAndLearnTheirPlace() throws Exception {
        var queue = new StartQueue(1, Duration.ofHours(1), Clock.SYSTEM);
        var events = new LinkedBlockingQueue<String>();
        var release = new CompletableFuture<Integer>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var first = threads.submit(() -> queue.run("a", it -> events.add("a" + it), release::join));
            assertThat(events.take()).isEqualTo("a0");
            var second = threads.submit(() -> queue.run("b", it -> events.add("b" + it), () -> 2));
            assertThat(events.take()).isEqualTo("b1");
            var third = threads.submit(() -> queue.run("c", it -> events.add("c" + it), () -> 3));
            assertThat(events.take()).isEqualTo("c2");

            assertThatThrownBy(() -> queue.run("a", _ -> {}, () -> 0)).hasMessageContaining("another of your commands");
            second.cancel(true);
            assertThat(List.of(events.take(), events.take())).containsExactly("b0", "c1");
            release.complete(1);

            assertThat(List.of(first.get(), third.get())).containsExactly(1, 3);
        }
    }

    @Test
    void aStartThatGetsNoTurnFails() {
        var queue = new StartQueue(0, Duration.ZERO, Clock.SYSTEM);

        assertThatThrownBy(() -> queue.run("a", _ -> {}, () -> 0)).hasMessageContaining("too busy");
    }
}
