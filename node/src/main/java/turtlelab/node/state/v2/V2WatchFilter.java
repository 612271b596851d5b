package turtlelab.node.state.v2;

import java.util.function.Predicate;
import turtlelab.node.state.v2.V2Result.Event;

/**
 * A watcher's event filter: a key and, with {@code recursive}, everything below it.
 *
 * @param path clean, {@code /} for everything
 */
public record V2WatchFilter(String path, boolean recursive) implements Predicate<Event> {
    /**
     * Whether an event matches. Removing a directory matches all watchers below it; hidden keys
     * match only watchers that name them; a refresh matches none.
     */
    @Override
    public boolean test(Event event) {
        if (event.refresh()) {
            return false;
        }
        var key = event.node().key();
        return key.equals(path)
                || (recursive && V2Path.isBelow(key, path) && !isHiddenFromHere(key))
                || (removesDirectory(event) && V2Path.isBelow(path, key));
    }

    /** Whether an event removes a directory and everything below it. */
    public static boolean removesDirectory(Event event) {
        var previous = event.previous();
        return previous != null && previous.dir() && event.action().removes();
    }

    private boolean isHiddenFromHere(String key) {
        return key.indexOf("/_", path.equals(V2Path.ROOT) ? 0 : path.length()) >= 0;
    }
}
