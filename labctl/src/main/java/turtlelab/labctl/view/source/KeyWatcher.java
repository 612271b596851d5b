package turtlelab.labctl.view.source;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.Event;
import turtlelab.join.base.Clock;
import turtlelab.labctl.client.KeyChanges;
import turtlelab.labctl.client.NodeClient;

/**
 * A watch on all keys at a healthy node. When keys change faster than a user can read, it cancels the watch and only counts, so that the view adds no work to a loaded cluster.
 */
final class KeyWatcher implements AutoCloseable {
    static final int BACK = 10;
    static final int MOST_A_SECOND = 50;
    static final int SHOWN = 80;

    /**
 * Each this many characters of a value count as one more change against the rate limit.
 */
    private static final int LARGE = 20_000;

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration REST = Duration.ofSeconds(3);

    private final Clock time;
    private final Consumer<Event> listener;
    private final Rounds rounds;
    private Optional<String> watched = Optional.empty();
    private volatile long told;

    KeyWatcher(Clock time, Consumer<Event> listener) {
        this.time = time;
        this.listener = listener;
        rounds = new Rounds(time);
    }

    /**
 * The node being watched.
 */
    Optional<String> watched() {
        return watched;
    }

    /**
 * Resumes the watch at this node, whose current revision the supplier returns.
 */
    void watch(String name, NodeClient node, Supplier<Optional<Long>> revision) {
        boolean afterAGap = watched.isEmpty();
        close();
        if (afterAGap) { // the cluster may have been restored to a lower revision
            told = Math.min(told, revision.get().orElse(told));
        }
        watched = Optional.of(name);
        rounds.add("keys", () -> revision.get().isEmpty() ? SECOND : follow(node, revision));
    }

    private Duration follow(NodeClient node, Supplier<Optional<Long>> revision)
            throws InterruptedException {
        long now = revision.get().orElse(told);
        boolean floods = told > 0 && now - told > MOST_A_SECOND * REST.toSeconds();
        skipTo(now);
        if (floods) { // a watch would get thousands before it could be closed
            return REST;
        }
        try (var changes = new KeyChanges(node, told + 1)) {
            long allowance = MOST_A_SECOND;
            for (long since = time.nanos(); allowance > 0; ) {
                var next = changes.next();
                if (time.since(since).compareTo(SECOND) > 0) {
                    since = time.nanos();
                    allowance = MOST_A_SECOND;
                }
                allowance -= tell(next, (int) allowance);
            }
            return REST;
        } catch (KeyChanges.Ended e) {
            return e.compacted() > told + 1 ? gone(e.compacted()) : REST;
        } catch (IOException _) { // the view already shows the node's state
            return SECOND;
        }
    }

    private void skipTo(long revision) {
        long from = Math.max(0, revision - BACK);
        if (told > 0 && from > told) {
            listener.accept(new Event.Unlisted(from - told));
        }
        told = Math.max(told, from);
    }

    private Duration gone(long compacted) {
        var text = "history before revision %d is compacted".formatted(compacted);
        listener.accept(new Event.Moment(Event.Topic.NOTE, Optional.empty(), text));
        told = compacted - 1;
        return Duration.ZERO;
    }

    /**
 * Publishes the changes, and returns their cost against the rate limit.
 */
    private long tell(List<KeyChanges.Change> changes, int most) {
        changes.stream().limit(most).map(KeyWatcher::key).forEach(listener);
        if (changes.size() > most) {
            listener.accept(new Event.Unlisted(changes.size() - most));
        }
        if (!changes.isEmpty()) {
            told = changes.getLast().revision();
        }
        return changes.stream().mapToLong(it -> 1 + it.value().orElse("").length() / LARGE).sum();
    }

    private static Event.Key key(KeyChanges.Change change) {
        var value = change.value().map(KeyWatcher::beginning);
        return new Event.Key(change.revision(), beginning(change.key()), value, change.leased());
    }

    private static String beginning(String text) {
        return text.codePointCount(0, text.length()) <= SHOWN
                ? text
                : text.substring(0, text.offsetByCodePoints(0, SHOWN)) + "…";
    }

    /**
 * Stops watching; a later watch resumes where this one stopped.
 */
    @Override
    public void close() {
        rounds.close();
        watched = Optional.empty();
    }
}
