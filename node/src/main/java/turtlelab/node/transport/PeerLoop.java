package turtlelab.node.transport;

import io.netty.channel.EventLoop;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.runtime.EngineThread;

/**
 * The {@code raft} thread, which serves the peer sockets and, once there is an engine, runs it too.
 * Messages pass between socket and engine without a thread hand-off, which on a machine with few
 * cores costs as much as the network.
 */
final class PeerLoop implements EngineThread {
    private static final long IDLE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long IO_NANOS = NANOS_PER_MILLI;

    private final AtomicReference<@Nullable Runnable> body = new AtomicReference<>();
    private final ManualIoEventLoop loop;
    private final Thread thread;

    private PeerLoop() {
        // Netty caches and recycles buffers only on threads of its own type.
        this.thread = new FastThreadLocalThread(this::run, "raft");
        thread.setDaemon(true);
        this.loop = new ManualIoEventLoop(thread, NioIoHandler.newFactory());
    }

    static PeerLoop start() {
        var started = new PeerLoop();
        started.thread.start();
        return started;
    }

    /** Where the sockets are registered. */
    EventLoop sockets() {
        return loop;
    }

    @Override
    public void start(Runnable engine) {
        body.set(engine);
        wake();
    }

    @Override
    public void runPending() {
        var _ = loop.runNow(IO_NANOS);
    }

    /** In whole milliseconds, rounded up: for less than one a selector would spin. */
    @Override
    public void sleep(long nanos) {
        var millis = Math.ceilDiv(nanos, NANOS_PER_MILLI);
        var _ = loop.run(millis * NANOS_PER_MILLI, IO_NANOS);
    }

    @Override
    public void wake() {
        loop.wakeup();
    }

    /** Closes all sockets and stops the thread. The engine must have stopped first. */
    void close(Duration timeout) throws InterruptedException {
        loop.shutdownGracefully(0, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .await(2 * timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void run() {
        while (!loop.isTerminated()) {
            var engine = body.getAndSet(null);
            if (engine != null) {
                engine.run();
            } else {
                sleep(IDLE_NANOS);
            }
        }
    }
}
