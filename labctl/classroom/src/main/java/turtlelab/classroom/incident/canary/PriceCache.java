package turtlelab.classroom.incident.canary;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.GatewayException;
import turtlelab.common.text.AtomicFile;
import turtlelab.labctl.lab.SharedFile;

/**
 * The shop's cache of the price. Like many real clients it reads once and then watches from the
 * last seen revision, whichever cluster responds.
 */
public final class PriceCache {
    private static final Pattern FILE_FORMAT = Pattern.compile("(?s)([0-9]{1,18}) ([0-9]{1,18}) (.*)");
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final Path file;
    private Optional<Thread> watch = Optional.empty();

    /**
     * The cached state.
     *
     * @param restarted the revision of the last restart request that was handled
     */
    public record State(long revision, long restarted, String price) {}

    /** Uses the cache file in this directory. */
    public PriceCache(Path folder) {
        file = folder.resolve("cache.txt");
    }

    /** The cached state; empty if the shop has no cache. */
    public Optional<State> state() {
        return SharedFile.read(file)
                .map(FILE_FORMAT::matcher)
                .filter(Matcher::matches)
                .map(PriceCache::state);
    }

    private static State state(Matcher parts) {
        return new State(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), parts.group(3));
    }

    /** Reads the price, as at the shop's start; returns whether the node responded. */
    public boolean fill(ShopStore store, long restarted) {
        var price = store.read(ShopStore.PRICE);
        price.ifPresent(it -> save(new State(it.revision(), restarted, it.value())));
        return price.isPresent();
    }

    /** Reloads the price if a restart was requested, and reopens the watch if it has closed. */
    void refresh(ShopStore store) throws InterruptedException {
        var state = state();
        if (state.isEmpty()) {
            return;
        }
        long handled = state.get().restarted();
        long requested = store.read(ShopStore.RESTART)
                .map(ShopStore.ReadResult::modRevision)
                .orElse(handled);
        if (requested != handled && stopWatch()) {
            var _ = fill(store, requested); // else the next round tries again
        }
        if (watch.filter(Thread::isAlive).isEmpty()) {
            watch = Optional.of(Thread.ofVirtual().name("cache").start(() -> follow(store)));
        }
    }

    private boolean stopWatch() throws InterruptedException {
        watch.ifPresent(Thread::interrupt);
        return watch.isEmpty() || watch.get().join(STOP_TIMEOUT);
    }

    private void follow(ShopStore store) {
        var state = state().orElseThrow();
        try (var changes = new AllKeysWatch(store.node().gateway(), state.revision() + 1)) {
            while (!Thread.currentThread().isInterrupted()) {
                for (var change : changes.next()) {
                    var price = change.key().equals(ShopStore.PRICE)
                            ? change.value().orElse("")
                            : state.price();
                    state = new State(change.revision(), state.restarted(), price);
                    save(state);
                }
            }
        } catch (AllKeysWatch.CanceledException e) {
            if (e.compacted() > 0) {
                var _ = fill(store, state.restarted());
            }
        } catch (IOException | GatewayException _) {
            return; // the next round watches again
        }
    }

    private void save(State state) {
        AtomicFile.write(file, state.revision() + " " + state.restarted() + " " + state.price());
    }
}
