package turtlelab.node.consensus;

/** The metadata of a snapshot: the last log position it includes, and the membership as of it. */
public record RaftSnapshotMeta(LogPosition position, Membership membership) {
    public long index() {
        return position.index();
    }
}
