package turtlelab.node.http.v2.watch;

import java.util.concurrent.Executor;
import java.util.function.Supplier;
import turtlelab.node.state.v2.V2Result.Event;
import turtlelab.node.state.v2.V2View;
import turtlelab.node.state.v2.V2WatchFilter;
import turtlelab.node.state.v2.V2WatchResult;

/**
 * A v2 watch, implemented as a cursor over the event history: it holds no events and no thread.
 * When woken it sends on its own thread, at the client's pace. A client that falls behind the
 * history loses its stream, as in etcd.
 */
public final class V2Watcher {
    private final V2WatchFilter interest;
    private final boolean stream;
    private final Client client;
    private final Supplier<V2View> views;
    private final Executor threads;

    private long examined;
    private long wanted;
    private boolean sending = true;
    private boolean ended;

    enum Delivery {
        SENT,
        NO_MEMORY,
        DISCONNECTED
    }

    /** A receiver of events. Sending and ending may block on a slow client. */
    interface Client {
        Delivery send(Event event);

        /** Runs a retry when it is this client's turn for the memory that a delivery lacked. */
        void runInTurn(Runnable retry, Executor threads);

        void end();
    }

    /**
     * The options of a watch.
     *
     * @param from the first index of interest
     * @param stream whether to continue after the first event
     */
    public record Options(V2WatchFilter interest, long from, boolean stream) {}

    V2Watcher(Options options, Client client, Supplier<V2View> views, Executor threads) {
        this.threads = threads;
        this.interest = options.interest;
        this.stream = options.stream;
        this.examined = options.from - 1;
        this.client = client;
        this.views = views;
    }

    V2WatchFilter interest() {
        return interest;
    }

    /**
     * Signals a matching event, and starts sending unless already doing so. All earlier matching
     * events must have been offered.
     */
    void offer(long index) {
        synchronized (this) {
            if (ended || index <= examined) {
                return;
            }
            wanted = Math.max(wanted, index);
            if (sending) {
                return;
            }
            examined = index - 1;
            sending = true;
        }
        threads.execute(this::send);
    }

    /** Sends all available events, initially from the requested index. One thread at a time. */
    void send() {
        while (isActive()) {
            switch (views.get().next(interest, examined + 1)) {
                case V2WatchResult.Found(var event) -> {
                    var delivery = client.send(event);
                    if (delivery == Delivery.NO_MEMORY) {
                        retryLater(event.node().modifiedIndex());
                        return;
                    }
                    examined = event.node().modifiedIndex();
                    if (delivery == Delivery.DISCONNECTED || !stream) {
                        end();
                    }
                }
                case V2WatchResult.UpToDate(var index) -> {
                    if (tryGoIdle(index)) {
                        return;
                    }
                }
                case V2WatchResult.Cleared _ -> end();
            }
        }
    }

    /** Reads an event from the history again in its turn, so that the wait holds neither it nor a thread. */
    private void retryLater(long index) {
        examined = index - 1;
        client.runInTurn(this::send, threads);
    }

    /** Ends the watch. Any thread may call it. */
    void end() {
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
        }
        client.end();
    }

    private synchronized boolean isActive() {
        return !ended;
    }

    /** Stops sending unless something was offered meanwhile. */
    private synchronized boolean tryGoIdle(long index) {
        examined = Math.max(examined, index);
        sending = wanted > examined;
        return !sending;
    }
}
