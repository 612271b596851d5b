package turtlelab.node.soak;

/** An action on the cluster while clients write. An index selects a member, modulo their number. */
sealed interface SoakAction {
    /** SIGKILL. */
    record Kill(int index) implements SoakAction {}

    /** SIGKILL for all of them at once. */
    record KillAll() implements SoakAction {}

    /** SIGTERM. */
    record Stop(int index) implements SoakAction {}

    /** SIGSTOP for a moment. */
    record Pause(int index, int millis) implements SoakAction {}

    record Defragment(int index) implements SoakAction {}

    /** SIGKILL after this percentage of a defragmentation's duration; 100 is right after it. */
    record DefragmentAndKill(int index, int percent) implements SoakAction {}

    /** A compaction that keeps this many revisions. */
    record Compact(int revisions) implements SoakAction {}

    /** The snapshot of one member becomes a new cluster. */
    record Restore(int index) implements SoakAction {}

    record Add(boolean learner) implements SoakAction {}

    /** Replaces a permanently dead member by an empty one at the same address. */
    record Replace(int index) implements SoakAction {}

    record Remove(int index) implements SoakAction {}
}
