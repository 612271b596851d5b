package turtlelab.node.lease.concurrency;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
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
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A notifier that wakes threads waiting for keys to change. Thread {@code lock-notifier} reads the
 * history once for all subscribers, and not at all while there are none.
 *
 * <p>A caller that subscribes first and then reads the state misses nothing: changes that were
 * skipped for lack of subscribers are already visible in the state.
 */
final class KeyChangeNotifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeyChangeNotifier.class);

    private final Replica replica;
    private final Semaphore published = new Semaphore(0);
    private final Map<Bytes, Set<Subscription>> byKey = new ConcurrentHashMap<>();

    /** The lengths of the subscribed keys. A long key may have more prefixes than fit into the heap. */
    private final Multiset<Integer> lengths = ConcurrentHashMultiset.create();

    private final Thread thread;
    private volatile boolean closed;
    private volatile long skippedUpTo;
    private long notifiedUpTo;

    private KeyChangeNotifier(Replica replica) {
        this.replica = replica;
        this.thread = Thread.ofVirtual().name("lock-notifier").unstarted(this::run);
    }

    static KeyChangeNotifier start(Replica replica) {
        var notifier = new KeyChangeNotifier(replica);
        replica.onPublication(notifier::published);
        notifier.thread.start();
        return notifier;
    }

    /** Subscribes a waiter to keys. A key that ends with a slash also matches all keys below it. */
    Subscription subscribe(List<Bytes> keys, LockWaiter waiter) {
        var subscription = new Subscription(List.copyOf(keys), waiter);
        for (var key : subscription.keys) {
            lengths.add(key.length());
            byKey.compute(key, (_, existing) -> {
                var subscriptions = existing == null ? ConcurrentHashMap.<Subscription>newKeySet() : existing;
                subscriptions.add(subscription);
                return subscriptions;
            });
        }
        return subscription;
    }

    @Override
    public void close() {
        closed = true;
        published.release();
    }

    /** Runs on the apply thread; nearly free while there are no subscribers. */
    private void published() {
        if (byKey.isEmpty()) {
            skippedUpTo = replica.state().kv().revision();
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
        notifiedUpTo = Math.max(notifiedUpTo, skippedUpTo);
        long position = PackedRevision.firstOf(notifiedUpTo + 1);
        long last = PackedRevision.lastOf(now);
        while (position <= last && !byKey.isEmpty()) {
            var history = replica.state().kv().history(position, last, this::hasSubscribers);
            if (history.isCompacted()) {
                byKey.values().forEach(KeyChangeNotifier::wake);
                break;
            }
            history.events().forEach(event -> notifyChanged(event.kv().key()));
            position = history.next();
        }
        notifiedUpTo = now;
    }

    private boolean hasSubscribers(Bytes key) {
        return byKey.containsKey(key) || prefixesOf(key).stream().anyMatch(byKey::containsKey);
    }

    private void notifyChanged(Bytes key) {
        wake(byKey.getOrDefault(key, Set.of()));
        prefixesOf(key).forEach(prefix -> wake(byKey.getOrDefault(prefix, Set.of())));
    }

    private static void wake(Set<Subscription> subscriptions) {
        subscriptions.forEach(Subscription::wake);
    }

    /** The proper prefixes of a key that end with a slash and may have subscribers. */
    private List<Bytes> prefixesOf(Bytes key) {
        var prefixes = new ArrayList<Bytes>();
        for (int length : lengths.elementSet()) {
            if (length < key.length() && key.at(length - 1) == '/') {
                prefixes.add(Bytes.wrap(Arrays.copyOf(key.raw(), length)));
            }
        }
        return prefixes;
    }

    /** A waiter's subscription, active until closed. */
    final class Subscription implements AutoCloseable {
        private final List<Bytes> keys;
        private final LockWaiter waiter;

        private Subscription(List<Bytes> keys, LockWaiter waiter) {
            this.keys = keys;
            this.waiter = waiter;
        }

        private void wake() {
            waiter.wake();
        }

        @Override
        public void close() {
            for (var key : keys) {
                lengths.remove(key.length());
                byKey.computeIfPresent(
                        key,
                        (_, subscriptions) ->
                                subscriptions.remove(this) && subscriptions.isEmpty() ? null : subscriptions);
            }
        }
    }
}
