package turtlelab.labctl.incident.shop;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import turtlelab.join.text.WholeFile;
import turtlelab.labctl.client.KeyChanges;

/**
 * The shop's cache of the price. Like many real clients it reads once and then watches from the last seen revision, whichever cluster responds.
 */
public final class Cache {
    private static final Pattern MEMORY = Pattern.compile("(?s)([0-9]{1,18}) ([0-9]{1,18}) (.*)");
    private static final Duration ENDING = Duration.ofSeconds(5);

    private final Path file;
    private Optional<Thread> watch = Optional.empty();

    /**
 * The cached state.
 * @param restarted the revision of the last restart request that was handled
 */
    public record Memory(long revision, long restarted, String price) {}

    /**
 * Uses the cache file in this directory.
 */
    public Cache(Path folder) {
        file = folder.resolve("cache.txt");
    }

    /**
 * The cached state; empty if the shop has no cache.
 */
    public Optional<Memory> memory() {
        return Slip.read(file).map(MEMORY::matcher).filter(Matcher::matches).map(Cache::memory);
    }

    private static Memory memory(Matcher parts) {
        return new Memory(
                Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), parts.group(3));
    }

    /**
 * Reads the price, as at the shop's start; returns whether the node responded.
 */
    public boolean fill(Store store, long restarted) {
        var price = store.read(Store.PRICE);
        price.ifPresent(it -> remember(new Memory(it.revision(), restarted, it.value())));
        return price.isPresent();
    }

    /**
 * Reloads the price if a restart was requested, and reopens the watch if it has closed.
 */
    void keepUp(Store store) throws InterruptedException {
        var memory = memory();
        if (memory.isEmpty()) {
            return;
        }
        long obeyed = memory.get().restarted();
        long asked = store.read(Store.RESTART).map(Store.Reading::changed).orElse(obeyed);
        if (asked != obeyed && endWatch()) {
            var _ = fill(store, asked); // else the next round tries again
        }
        if (watch.filter(Thread::isAlive).isEmpty()) {
            watch = Optional.of(Thread.ofVirtual().name("cache").start(() -> follow(store)));
        }
    }

    private boolean endWatch() throws InterruptedException {
        watch.ifPresent(Thread::interrupt);
        return watch.isEmpty() || watch.get().join(ENDING);
    }

    private void follow(Store store) {
        var memory = memory().orElseThrow();
        try (var changes = new KeyChanges(store.node(), memory.revision() + 1)) {
            while (!Thread.currentThread().isInterrupted()) {
                for (var change : changes.next()) {
                    var price =
                            change.key().equals(Store.PRICE)
                                    ? change.value().orElse("")
                                    : memory.price();
                    memory = new Memory(change.revision(), memory.restarted(), price);
                    remember(memory);
                }
            }
        } catch (KeyChanges.Ended e) {
            if (e.compacted() > 0) {
                var _ = fill(store, memory.restarted());
            }
        } catch (IOException | InterruptedException _) {
            return; // the next round watches again
        }
    }

    private void remember(Memory memory) {
        WholeFile.write(file, memory.revision() + " " + memory.restarted() + " " + memory.price());
    }
}
