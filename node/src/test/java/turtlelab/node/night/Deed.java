package turtlelab.node.night;

/**
 * An action on the cluster while clients write. An index selects a member, modulo their number.
 */
sealed interface Deed {
    /** SIGKILL. */
    record Kill(int place) implements Deed {}

    /** SIGKILL for all of them at once. */
    record KillAll() implements Deed {}

    /** SIGTERM. */
    record Stop(int place) implements Deed {}

    /** SIGSTOP for a moment. */
    record Pause(int place, int millis) implements Deed {}

    record Defragment(int place) implements Deed {}

    /**
 * SIGKILL after this percentage of a defragmentation's duration; 100 is right after it.
 */
    record DefragmentAndKill(int place, int percent) implements Deed {}

    /**
 * A compaction that keeps this many revisions.
 */
    record Compact(int revisions) implements Deed {}

    /** The snapshot of one member becomes a new cluster. */
    record Restore(int place) implements Deed {}

    record Add(boolean learner) implements Deed {}

    /**
 * Replaces a permanently dead member by an empty one at the same address.
 */
    record Replace(int place) implements Deed {}

    record Remove(int place) implements Deed {}
}
