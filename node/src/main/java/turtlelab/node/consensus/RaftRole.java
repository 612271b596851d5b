package turtlelab.node.consensus;

/** A node's role in its term. A learner is a non-voting follower. */
public enum RaftRole {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER,
    LEARNER
}
