package turtlelab.node.lease.queue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.Bytes;
import turtlelab.node.replica.Replica;

/**
 * A notifier that wakes threads waiting for keys to change. Thread {@code lock-notifier} reads the history once for all subscribers, and not at all while there are none. <p>A caller that subscribes first and then reads the state misses nothing: changes that were skipped for lack of subscribers are already visible in the state.
 */
final class Herald implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Herald.class);

    private final Replica replica;
    private final Semaphore published = new Semaphore(0);
    private final Map<Bytes, Set<Ear>> byKey = new ConcurrentHashMap<>();
    private final Thread thread;
    private volatile boolean closed;
    private volatile long quietUpTo;
    private long told;

    private Herald(Replica replica) {
        this.replica = replica;
        this.thread = Thread.ofVirtual().name("lock-notifier").unstarted(this::run);
    }

    static Herald start(Replica replica) {
        var herald = new Herald(replica);
        replica.onPublication(herald::published);
        herald.thread.start();
        return herald;
    }

    /**
 * Subscribes a waiter to keys. A key that ends with a slash also matches all keys below it.
 */
    Ear listen(List<Bytes> keys, Waiter waiter) {
        var ear = new Ear(List.copyOf(keys), waiter);
        for (var key : ear.keys) {
            byKey.compute(
                    key,
                    (_, there) -> {
                        var ears = there == null ? ConcurrentHashMap.<Ear>newKeySet() : there;
                        ears.add(ear);
                        return ears;
                    });
        }
        return ear;
    }

    @Override
    public void close() {
        closed = true;
        published.release();
    }

    /**
 * Runs on the apply thread; nearly free while there are no subscribers.
 */
    private void published() {
        if (byKey.isEmpty()) {
            quietUpTo = replica.state().kv().revision();
        } else {
            published.release();
        }
    }

    private void run() {
        try {
            for (published.acquireUninterruptibly(); !closed; published.acquireUninterruptibly()) {
                published.drainPermits();
                follow();
            }
        } catch (RuntimeException bug) {
            LOG.error("lock and election notifications stopped after an internal error; restart this member", bug);
            throw bug;
        }
    }

    private void follow() {
        var now = replica.state().kv().revision();
        told = Math.max(told, quietUpTo);
        while (told < now && !byKey.isEmpty()) {
            var history = replica.state().kv().history(told + 1, now, this::isHeard);
            if (history.isCompacted()) {
                byKey.values().forEach(Herald::wake);
                break;
            }
            history.events().forEach(event -> tell(event.kv().key()));
            told = history.upTo();
        }
        told = now;
    }

    private boolean isHeard(Bytes key) {
        return byKey.containsKey(key) || foldersOf(key).stream().anyMatch(byKey::containsKey);
    }

    private void tell(Bytes key) {
        wake(byKey.getOrDefault(key, Set.of()));
        foldersOf(key).forEach(folder -> wake(byKey.getOrDefault(folder, Set.of())));
    }

    private static void wake(Set<Ear> ears) {
        ears.forEach(Ear::wake);
    }

    /**
 * The proper prefixes of a key that end with a slash.
 */
    private static List<Bytes> foldersOf(Bytes key) {
        var folders = new ArrayList<Bytes>();
        for (int i = 0; i < key.length() - 1; i++) {
            if (key.at(i) == '/') {
                folders.add(Bytes.wrap(Arrays.copyOf(key.raw(), i + 1)));
            }
        }
        return folders;
    }

    /**
 * A waiter's subscription, active until closed.
 */
    final class Ear implements AutoCloseable {
        private final List<Bytes> keys;
        private final Waiter waiter;

        private Ear(List<Bytes> keys, Waiter waiter) {
            this.keys = keys;
            this.waiter = waiter;
        }

        private void wake() {
            waiter.wake();
        }

        @Override
        public void close() {
            for (var key : keys) {
                byKey.computeIfPresent(
                        key, (_, ears) -> ears.remove(this) && ears.isEmpty() ? null : ears);
            }
        }
    }
}
