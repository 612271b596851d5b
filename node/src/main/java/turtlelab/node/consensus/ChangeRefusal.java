package turtlelab.node.consensus;

/** The reason why a membership change is invalid for the current membership; decided on apply. */
public enum ChangeRefusal {
    MEMBER_EXISTS,
    MEMBER_REMOVED,
    MEMBER_NOT_FOUND,
    PEER_URL_EXISTS,
    NOT_A_LEARNER
}
