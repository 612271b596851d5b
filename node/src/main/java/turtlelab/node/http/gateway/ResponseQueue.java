package turtlelab.node.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.grpc.stream.SendBuffer;

/**
 * A queue of responses for a JSON client, which also tracks how many more requests may be read.
 * Senders never block; the single writer does. Thread-safe.
 */
final class ResponseQueue<A> implements ResponseSink<A> {

    /** What the writer has to do next. */
    sealed interface Next<A> {
        /** A whole response. The writer releases the amount from the send buffer afterwards. */
        record Response<A>(A response, long amount) implements Next<A> {}

        record Part<A>(String json, boolean isLast, long amount) implements Next<A> {}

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
    private final SendBuffer buffer;
    private boolean isWithinResponse;

    /**
     * Creates an empty queue.
     *
     * @param size the approximate size of a response in bytes
     */
    ResponseQueue(ToIntFunction<A> size, SendBudget budget) {
        this.buffer = new SendBuffer(budget, new JsonLineFormat());
        this.size = size;
    }

    @Override
    public void send(A response) {
        put(new Next.Response<>(response, buffer.add(size.applyAsInt(response))));
    }

    /** Stored fields have only numbers and Base64, so a part never ends within a character. */
    @Override
    public void sendPart(byte[] part, boolean isLast) {
        isWithinResponse = !isLast;
        put(new Next.Part<>(new String(part, UTF_8), isLast, buffer.add(part.length)));
    }

    @Override
    public SendBuffer buffer() {
        return buffer;
    }

    @Override
    public boolean isReady() {
        return buffer.isReady();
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
        if (isWithinResponse) { // The error gets a line of its own.
            put(new Next.Part<>("\n", true, 0));
        }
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
            return next == null ? new Next.Idle<>() : next;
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
