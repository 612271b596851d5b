package turtlelab.node.http.gateway;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ResponseSink;

/**
 * A queue of responses for a JSON client, which also tracks how many more requests may be read.
 * Senders never block; the single writer does. Thread-safe.
 */
final class ResponseQueue<A> implements ResponseSink<A> {
    private static final int READY_BYTES = 32 * 1024;
    private static final int READY_RESPONSES = 64;

    /** What the writer has to do next. */
    sealed interface Next<A> {
        record Response<A>(A response) implements Next<A> {}

        record End<A>() implements Next<A> {}

        record Failure<A>(EtcdError error) implements Next<A> {}

        /** Nothing arrived before the timeout. */
        record Idle<A>() implements Next<A> {}
    }

    private final ToIntFunction<A> size;
    private final Semaphore requests = new Semaphore(0);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition more = lock.newCondition();
    private final ArrayDeque<Next<A>> waiting = new ArrayDeque<>();
    private long waitingBytes;

    /**
     * Creates an empty queue.
     *
     * @param size the approximate size of a response in bytes
     */
    ResponseQueue(ToIntFunction<A> size) {
        this.size = size;
    }

    @Override
    public void send(A response) {
        lock.lock();
        try {
            waitingBytes += size.applyAsInt(response);
            put(new Next.Response<>(response));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isReady() {
        lock.lock();
        try {
            return waitingBytes < READY_BYTES && waiting.size() < READY_RESPONSES;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void requestMore(int more) {
        requests.release(more);
    }

    @Override
    public void end() {
        put(new Next.End<>());
    }

    @Override
    public void fail(EtcdError error) {
        put(new Next.Failure<>(error));
    }

    /** Waits until one more request may be read. */
    void awaitDemand() throws InterruptedException {
        requests.acquire();
    }

    /** Waits for something to write. */
    Next<A> take(Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            long nanos = timeout.toNanos();
            while (waiting.isEmpty() && nanos > 0) {
                nanos = more.awaitNanos(nanos);
            }
            var next = waiting.poll();
            if (next == null) {
                return new Next.Idle<>();
            }
            if (next instanceof Next.Response<A>(var response)) {
                waitingBytes -= size.applyAsInt(response);
            }
            return next;
        } finally {
            lock.unlock();
        }
    }

    private void put(Next<A> next) {
        lock.lock();
        try {
            waiting.add(next);
            more.signal();
        } finally {
            lock.unlock();
        }
    }
}
