package turtlelab.node.http.v2.watch;

import java.util.concurrent.Executor;
import java.util.function.Supplier;
import turtlelab.node.state.v2.V2Interest;
import turtlelab.node.state.v2.V2Next;
import turtlelab.node.state.v2.V2Result.Event;
import turtlelab.node.state.v2.V2View;

/**
 * A v2 watch, implemented as a cursor over the event history: it holds no events and no thread. When woken it sends on its own thread, at the client's pace. A client that falls behind the history loses its stream, as in etcd.
 */
public final class Watcher {
    private final V2Interest interest;
    private final boolean stream;
    private final Client client;
    private final Supplier<V2View> views;

    private long examined;
    private long wanted;
    private boolean sending = true;
    private boolean over;

    /**
 * A receiver of events. Both methods may block on a slow client.
 */
    interface Client {
        /**
 * Returns false if the client can receive no more events.
 */
        boolean send(Event event);

        void end();
    }

    /**
 * The options of a watch.
 * @param from the first index of interest
 * @param stream whether to continue after the first event
 */
    public record Order(V2Interest interest, long from, boolean stream) {}

    Watcher(Order order, Client client, Supplier<V2View> views) {
        this.interest = order.interest;
        this.stream = order.stream;
        this.examined = order.from - 1;
        this.client = client;
        this.views = views;
    }

    V2Interest interest() {
        return interest;
    }

    /**
 * Signals a matching event, and starts sending unless already doing so. All earlier matching events must have been offered.
 */
    void offer(long index, Executor threads) {
        synchronized (this) {
            if (over || index <= examined) {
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

    /**
 * Sends all available events, initially from the requested index. One thread at a time.
 */
    void send() {
        while (isGoingOn()) {
            switch (views.get().next(interest, examined + 1)) {
                case V2Next.Found(var event) -> {
                    examined = event.node().modifiedIndex();
                    if (!client.send(event) || !stream) {
                        end();
                    }
                }
                case V2Next.UpToDate(var index) -> {
                    if (rest(index)) {
                        return;
                    }
                }
                case V2Next.Cleared _ -> end();
            }
        }
    }

    /**
 * Ends the watch. Any thread may call it.
 */
    void end() {
        synchronized (this) {
            if (over) {
                return;
            }
            over = true;
        }
        client.end();
    }

    private synchronized boolean isGoingOn() {
        return !over;
    }

    /** Stops sending unless something was offered meanwhile. */
    private synchronized boolean rest(long index) {
        examined = Math.max(examined, index);
        sending = wanted > examined;
        return !sending;
    }
}
