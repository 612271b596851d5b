package turtlelab.node.consensus.raft.tracker;

import java.util.List;
import turtlelab.node.consensus.RaftMessage;

/**
 * A message that a node has refused, ignored or taken only the term from, and why. It is for display, never for
 * decisions.
 *
 * @param number counts the node's rejections, from 1
 * @param message without its payload
 * @param values the arguments of the reason's text
 */
public record RejectedMessage(long number, RaftMessage message, Reason reason, List<Object> values) {
    /** A duration among the values. The core does not know how long a tick is. */
    public record Ticks(int count) {}

    /** The reasons, each as a text that follows the receiver's name. */
    public enum Reason {
        STALE_REQUEST("refuses it: its own term %s is higher than %s"),
        STALE_MESSAGE("ignores it: its own term %s is higher than %s"),
        LEADER_ACTIVE("ignores it: its leader %s was heard %s ago, within the election timeout of %s"),
        IS_LEADER("ignores it: it leads term %s itself"),
        LOG_NEWER("refuses it: its own last entry (%s) is newer than the candidate's (%s)"),
        ALREADY_VOTED("refuses it: its vote in term %s went to %s"),
        LEADER_KNOWN("refuses it: term %s already has the leader %s"),
        OTHER_PRE_VOTE("ignores it: it is already in term %s, and the pre-vote was for term %s"),
        LOG_TOO_SHORT("refuses it: its log ends at index %s, before prevLogIndex %s"),
        LOG_MISMATCH("refuses it: its entry %s has term %s, but prevLogTerm is %s"),
        LOG_FULL("ignores it: its log is full until it has applied entry %s"),
        SECOND_LEADER("ignores it: term %s already has the leader %s"),
        LACKS_COMMITTED("ignores it: the sender's log contradicts what it has committed, up to index %s"),
        LEADER_REJECTED("ignores it: the leader of term %s has violated Raft's safety"),
        SNAPSHOT_OLD("refuses it: it has committed index %s, and the snapshot ends at %s"),
        OUTDATED_REFUSAL("ignores it: that append is outdated, and nextIndex is now %s"),
        OUTDATED_READ("ignores it: no read waits for this response"),
        NOT_MEMBER("ignores it: %s is not a member"),
        DUPLICATE("ignores it: it has already received this request"),
        NOT_LEADING("refuses it: it is not the leader of term %s"),
        PROPOSAL_REFUSED("refuses it: %s"),
        WRONG_ROLE("ignores it: it is a %s in term %s, and no longer waits for this"),
        STEPS_DOWN("steps down: term %s is higher than its own term %s"),
        ADOPTS_TERM("takes only the term from it: term %s is higher than its own term %s");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** Whether the sender is told. */
        boolean isRefusal() {
            return switch (this) {
                case STALE_REQUEST,
                        LOG_NEWER,
                        ALREADY_VOTED,
                        LEADER_KNOWN,
                        LOG_TOO_SHORT,
                        LOG_MISMATCH,
                        SNAPSHOT_OLD,
                        NOT_LEADING,
                        PROPOSAL_REFUSED -> true;
                default -> false;
            };
        }

        /** The format of the text, with one {@code %s} for each value. */
        public String text() {
            return text;
        }
    }
}
