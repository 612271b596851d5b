package turtlelab.node.replica;

import java.util.Optional;
import turtlelab.node.consensus.ChangeRefusal;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.state.ApplyResult;

/** The outcome of a proposed command, as known to the caller. */
public sealed interface Outcome {
    /** Committed and applied on this member. The result may be a {@link ApplyResult.Refused}. */
    record Applied(ApplyResult result, long index, long term) implements Outcome {}

    /** It is in no log and never will be: safe to retry. */
    record NotApplied(RaftRefusal reason) implements Outcome {}

    /** The deadline passed: it may or may not be applied. The caller must check before retrying. */
    record Unknown(Reason reason) implements Outcome {}

    /** Why the outcome is unknown. */
    enum Reason {
        TIMED_OUT,
        /** The leader was lost while the proposal was in flight. */
        LEADER_LOST
    }

    /** How a membership change ended. */
    sealed interface Change {
        record Changed(Membership membership) implements Change {}

        record Rejected(ChangeRefusal refusal) implements Change {}

        record NotApplied(RaftRefusal reason) implements Change {}

        record Unknown(Reason reason) implements Change {}
    }

    /** The outcome of a ReadIndex request; confirmed when the local state is recent enough. */
    record ReadIndex(Optional<RaftRefusal> refusal, boolean timedOut) {
        public boolean confirmed() {
            return refusal.isEmpty() && !timedOut;
        }
    }
}
