package turtlelab.node.listener;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The Netty event loops of a server behind a {@link ProtocolRoute}. They close all connections on
 * stop.
 */
public final class EventLoops extends MultiThreadIoEventLoopGroup {
    /** With few CPUs, a second loop only makes batches smaller and wake-ups more frequent. */
    private static final int THREADS = Runtime.getRuntime().availableProcessors() > 2 ? 2 : 1;

    private static final int STOP_MILLIS = 150;

    /**
     * @param name the thread name prefix
     */
    public EventLoops(String name) {
        super(THREADS, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    /** Closes all connections, stops the threads, and waits briefly for them. */
    public void stop() throws InterruptedException {
        shutdownGracefully(0, STOP_MILLIS, TimeUnit.MILLISECONDS).await(2L * STOP_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected IoEventLoop newChild(Executor executor, IoHandlerFactory sockets, Object... args) {
        return new SingleThreadIoEventLoop(this, executor, sockets) {
            // Netty's own loop leaks its sockets if it is stopped while running a task.
            @Override
            protected void run() {
                super.run();
                ioHandler().prepareToDestroy();
            }
        };
    }
}
