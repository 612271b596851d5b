package turtlelab.classroom.view.source;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.base.Clock;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.GatewayException;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.fault.event.PollerGroup;

/**
 * A watch on all keys at a healthy node. When keys change faster than a user can read, it cancels
 * the watch and only counts, so that the view adds no work to a loaded cluster.
 */
final class KeyWatcher implements AutoCloseable {
    static final int REPLAY_REVISIONS = 10;
    static final int MAX_PER_SECOND = 50;
    static final int MAX_SHOWN_CHARS = 80;

    /** Each this many characters of a value count as one more change against the rate limit. */
    private static final int CHARS_PER_CHANGE = 20_000;

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration BACKOFF = Duration.ofSeconds(3);

    private final Clock time;
    private final Consumer<LabEvent> listener;
    private final PollerGroup pollers;
    private Optional<String> watched = Optional.empty();
    private volatile long lastRevision;

    KeyWatcher(Clock time, Consumer<LabEvent> listener) {
        this.time = time;
        this.listener = listener;
        pollers = new PollerGroup(time);
    }

    /** The node being watched. */
    Optional<String> watched() {
        return watched;
    }

    /** Resumes the watch at this node, whose current revision the supplier returns. */
    void watch(String name, NodeClient node, Supplier<Optional<Long>> revision) {
        boolean afterAGap = watched.isEmpty();
        close();
        long now = revision.get().orElse(lastRevision);
        if (afterAGap && now < lastRevision) { // the cluster may have been restored
            lastRevision = now;
            listener.accept(new LabEvent.KeysReset());
        }
        watched = Optional.of(name);
        pollers.add("keys", () -> revision.get().isEmpty() ? SECOND : follow(node, revision));
    }

    private Duration follow(NodeClient node, Supplier<Optional<Long>> revision) throws InterruptedException {
        long now = revision.get().orElse(lastRevision);
        boolean tooFast = lastRevision > 0 && now - lastRevision > MAX_PER_SECOND * BACKOFF.toSeconds();
        skipTo(now);
        if (tooFast) { // a watch would get thousands before it could be closed
            return BACKOFF;
        }
        try (var changes = new AllKeysWatch(node.gateway(), lastRevision + 1)) {
            long allowance = MAX_PER_SECOND;
            for (long since = time.nanos(); allowance > 0; ) {
                var next = changes.next();
                if (time.since(since).compareTo(SECOND) > 0) {
                    since = time.nanos();
                    allowance = MAX_PER_SECOND;
                }
                allowance -= publish(next, (int) allowance);
            }
            return BACKOFF;
        } catch (AllKeysWatch.CanceledException e) {
            return e.compacted() > lastRevision + 1 ? onCompacted(e.compacted()) : BACKOFF;
        } catch (IOException | GatewayException _) { // the view already shows the node's state
            return SECOND;
        }
    }

    private void skipTo(long revision) {
        long from = Math.max(0, revision - REPLAY_REVISIONS);
        if (lastRevision > 0 && from > lastRevision) {
            listener.accept(new LabEvent.Unlisted(from - lastRevision));
        }
        lastRevision = Math.max(lastRevision, from);
    }

    private Duration onCompacted(long compacted) {
        var text = "history before revision %d is compacted".formatted(compacted);
        listener.accept(new LabEvent.Moment(LabEvent.Topic.NOTE, Optional.empty(), text));
        listener.accept(new LabEvent.KeysReset()); // a restore with a higher revision looks like this
        lastRevision = compacted - 1;
        return Duration.ZERO;
    }

    /** Publishes the changes, and returns their cost against the rate limit. */
    private long publish(List<AllKeysWatch.Change> changes, int limit) {
        changes.stream().limit(limit).map(KeyWatcher::key).forEach(listener);
        if (changes.size() > limit) {
            listener.accept(new LabEvent.Unlisted(changes.size() - limit));
        }
        if (!changes.isEmpty()) {
            lastRevision = changes.getLast().revision();
        }
        return changes.stream()
                .mapToLong(it -> 1 + it.value().orElse("").length() / CHARS_PER_CHANGE)
                .sum();
    }

    private static LabEvent.Key key(AllKeysWatch.Change change) {
        var value = change.value().map(KeyWatcher::abbreviate);
        return new LabEvent.Key(change.revision(), abbreviate(change.key()), value, change.leased());
    }

    static String abbreviate(String text) {
        return text.codePointCount(0, text.length()) <= MAX_SHOWN_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_SHOWN_CHARS)) + "…";
    }

    /** Stops watching; a later watch resumes where this one stopped. */
    @Override
    public void close() {
        pollers.close();
        watched = Optional.empty();
    }
}
