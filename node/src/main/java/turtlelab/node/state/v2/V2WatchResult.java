package turtlelab.node.state.v2;

/** The result of searching the v2 history for a watcher's next event. */
public sealed interface V2WatchResult {
    /** The first matching event. */
    record Found(V2Result.Event event) implements V2WatchResult {}

    /** No match yet; {@code index} is the last one searched. */
    record UpToDate(long index) implements V2WatchResult {}

    /** The history no longer reaches back that far: etcd's error 401. */
    record Cleared(V2Result.Error error) implements V2WatchResult {}
}
