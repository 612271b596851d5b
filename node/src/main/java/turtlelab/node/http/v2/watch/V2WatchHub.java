package turtlelab.node.http.v2.watch;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import turtlelab.node.replica.V2Listener;
import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.V2Result;
import turtlelab.node.state.v2.V2Result.Event;
import turtlelab.node.state.v2.V2View;
import turtlelab.node.state.v2.V2WatchFilter;

/**
 * A registry of v2 watchers. Each event is examined once, on the apply thread. Matching watchers
 * are looked up by path, so thousands of others cost nothing, and are run on virtual threads.
 */
public final class V2WatchHub implements V2Listener, AutoCloseable {
    /** The character after the slash: the exclusive upper bound of a directory's descendants. */
    private static final char AFTER_SLASH = '/' + 1;

    private final Supplier<V2View> views;
    private final ConcurrentSkipListMap<WatcherKey, V2Watcher> registry =
            new ConcurrentSkipListMap<>(Comparator.comparing(WatcherKey::path).thenComparingLong(WatcherKey::number));
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicInteger count = new AtomicInteger();
    private final LongAdder requests = new LongAdder();
    private final Executor threads = Thread.ofVirtual().name("v2-watch-", 0)::start;
    private volatile boolean closed;

    /** Confined to the apply thread. */
    private long seen;

    /** The registry key of a watcher; several may share a path. */
    private record WatcherKey(String path, long number) {}

    /**
     * Creates an empty hub.
     *
     * @param views supplies the latest state of the tree
     */
    public V2WatchHub(Supplier<V2View> views) {
        this.views = views;
        this.seen = views.get().index();
    }

    /** The number of active watchers. */
    public int watchers() {
        return count.get();
    }

    /** The total number of watch requests. */
    public long requests() {
        return requests.sum();
    }

    /**
     * Starts a watch. Past events are sent on another thread.
     *
     * @return the watcher, for ending it
     */
    V2Watcher open(V2Watcher.Options options, V2Watcher.Client client) {
        var watcherKey = new WatcherKey(options.interest().path(), numbers.incrementAndGet());
        var watcher = new V2Watcher(options, new RegisteredClient(client, watcherKey), views, threads);
        requests.increment();
        count.incrementAndGet();
        registry.put(watcherKey, watcher);
        if (closed) {
            watcher.end();
        } else {
            threads.execute(watcher::send);
        }
        return watcher;
    }

    @Override
    public void onResults(List<V2Result> results) {
        for (var result : results) {
            switch (result) {
                case Event event -> wake(event);
                case V2Result.Expired(var events, var _) -> events.forEach(this::wake);
                case V2Result.Error _ -> {}
            }
        }
    }

    @Override
    public void replaced() {
        long first = seen + 1;
        registry.values().forEach(watcher -> watcher.offer(first));
        seen = Math.max(seen, views.get().index());
    }

    private void wake(Event event) {
        seen = event.node().modifiedIndex();
        if (count.get() == 0) {
            return;
        }
        var key = event.node().key();
        offerAt(V2Path.ROOT, event);
        for (int end = key.indexOf('/', 1); end > 0; end = key.indexOf('/', end + 1)) {
            offerAt(key.substring(0, end), event);
        }
        offerAt(key, event);
        if (V2WatchFilter.removesDirectory(event)) {
            offer(new WatcherKey(key + "/", 0), new WatcherKey(key + AFTER_SLASH, 0), event);
        }
    }

    private void offerAt(String path, Event event) {
        offer(new WatcherKey(path, 0), new WatcherKey(path, Long.MAX_VALUE), event);
    }

    private void offer(WatcherKey from, WatcherKey to, Event event) {
        for (var watcher : registry.subMap(from, to).values()) {
            if (watcher.interest().test(event)) {
                watcher.offer(seen);
            }
        }
    }

    /** Ends every watch. */
    @Override
    public void close() {
        closed = true;
        registry.values().forEach(V2Watcher::end);
    }

    /** A client wrapper that unregisters its watcher when it ends. */
    private final class RegisteredClient implements V2Watcher.Client {
        private final V2Watcher.Client client;
        private final WatcherKey watcherKey;

        RegisteredClient(V2Watcher.Client client, WatcherKey watcherKey) {
            this.client = client;
            this.watcherKey = watcherKey;
        }

        @Override
        public V2Watcher.Delivery send(Event event) {
            return client.send(event);
        }

        @Override
        public void runInTurn(Runnable retry, Executor threads) {
            client.runInTurn(retry, threads);
        }

        @Override
        public void end() {
            registry.remove(watcherKey);
            count.decrementAndGet();
            client.end();
        }
    }
}
