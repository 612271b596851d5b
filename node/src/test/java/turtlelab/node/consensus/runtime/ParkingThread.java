package turtlelab.node.consensus.runtime;

import java.util.concurrent.locks.LockSupport;

/** An engine thread that does no other work. */
final class ParkingThread implements EngineThread {
    private volatile Thread thread = Thread.currentThread();

    @Override
    public void start(Runnable body) {
        thread = Thread.ofPlatform().name("raft").daemon(true).start(body);
    }

    @Override
    public void runPending() {}

    @Override
    public void sleep(long nanos) {
        LockSupport.parkNanos(this, nanos);
    }

    @Override
    public void wake() {
        LockSupport.unpark(thread);
    }
}
