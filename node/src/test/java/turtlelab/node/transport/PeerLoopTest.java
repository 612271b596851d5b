package turtlelab.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;

/** Tests that the sockets and the engine share one thread. */
class PeerLoopTest {
    private static final long LONG = TestTimeouts.ofSeconds(30).toNanos();

    private final PeerLoop loop = PeerLoop.start();
    private final AtomicBoolean over = new AtomicBoolean();

    @AfterEach
    void close() throws Exception {
        over.set(true);
        loop.wake();
        loop.close(TestTimeouts.ofSeconds(10));
        assertThat(loop.sockets().isTerminated()).isTrue();
    }

    @Test
    void socketsAreServedBeforeThereIsAnEngine() throws Exception {
        assertThat(onSockets()).isEqualTo("raft");
    }

    @Test
    void theEngineRunsWhereSocketsAreServed() throws Exception {
        var where = new CompletableFuture<String>();
        loop.start(() -> where.complete(Thread.currentThread().getName()));
        assertThat(where.get(TestTimeouts.seconds(10), TimeUnit.SECONDS)).isEqualTo(onSockets());
    }

    @Test
    void socketsAreServedWhileTheEngineSleeps() throws Exception {
        loop.start(this::sleepOn);
        assertThat(onSockets()).isEqualTo("raft");
    }

    @Test
    void socketsAreServedWhenABusyEnginePolls() throws Exception {
        loop.start(() -> {
            while (!over.get()) {
                loop.runPending();
            }
        });
        assertThat(onSockets()).isEqualTo("raft");
    }

    @Test
    void wakingEndsTheSleepOrTheNextOne() throws Exception {
        var awake = new CountDownLatch(2);
        loop.start(() -> {
            loop.sleep(LONG);
            awake.countDown();
            loop.sleep(LONG);
            awake.countDown();
        });
        eventually(
                "both sleeps have ended",
                Duration.ofNanos(LONG / 2),
                () -> {
                    loop.wake();
                    return awake.getCount();
                },
                it -> it == 0);
    }

    @Test
    void aWakeupAfterTheSocketsWerePolledIsNotLost() throws Exception {
        var awake = new CountDownLatch(1);
        loop.start(() -> {
            wakeFromElsewhere();
            loop.runPending();
            wakeFromElsewhere();
            loop.sleep(LONG);
            awake.countDown();
        });
        assertThat(awake.await(TestTimeouts.seconds(10), TimeUnit.SECONDS)).isTrue();
    }

    private void wakeFromElsewhere() {
        CompletableFuture.runAsync(loop::wake).join();
    }

    private void sleepOn() {
        while (!over.get()) {
            loop.sleep(LONG);
        }
    }

    private String onSockets() throws Exception {
        return loop.sockets()
                .submit(() -> Thread.currentThread().getName())
                .get(TestTimeouts.seconds(10), TimeUnit.SECONDS);
    }
}
