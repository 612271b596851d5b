package turtlelab.node.consensus;

import java.util.List;
import turtlelab.node.base.MemberId;

/** A single-server membership change (thesis 4.1); it takes effect when applied, as in etcd. */
public sealed interface MembershipChange {
    /** The member that the change is about. */
    MemberId id();

    /** A voter that counts in the quorum at once, running or not. */
    record AddVoter(MemberId id, List<String> peerUrls) implements MembershipChange {}

    /** Adds a non-voting member that receives the log. */
    record AddLearner(MemberId id, List<String> peerUrls) implements MembershipChange {}

    /** Turns a learner into a voter. */
    record Promote(MemberId id) implements MembershipChange {}

    /** Changes a member's peer URLs. */
    record Update(MemberId id, List<String> peerUrls) implements MembershipChange {}

    /** Removes a member permanently: its ID can never be reused. */
    record Remove(MemberId id) implements MembershipChange {}
}
