package turtlelab.node.consensus;

import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;

/**
 * A Raft message between members; {@code wire.MessageCodec} has the wire format. Any message may be
 * lost, delayed, duplicated or reordered, and must be harmless then.
 *
 * <p>{@link #term} is the sender's term, except in a {@link PreVoteRequest} and in a response that
 * grants one, where it is the term that the candidate would campaign in.
 */
public sealed interface RaftMessage {
    MemberId from();

    MemberId to();

    long term();

    /** A pre-vote request; it changes no state on either side (thesis 9.6). */
    record PreVoteRequest(MemberId from, MemberId to, long term, LogPosition last) implements RaftMessage {}

    record PreVoteResponse(MemberId from, MemberId to, long term, boolean granted) implements RaftMessage {}

    /**
     * @param transfer the leader requested this election, so leader stickiness does not apply
     */
    record VoteRequest(MemberId from, MemberId to, long term, LogPosition last, boolean transfer)
            implements RaftMessage {}

    record VoteResponse(MemberId from, MemberId to, long term, boolean granted) implements RaftMessage {}

    /**
     * The entries that follow {@code previous}; empty when only probing for {@code previous}.
     *
     * @param commit the leader's commit index
     */
    record AppendEntries(
            MemberId from, MemberId to, long term, LogPosition previous, List<RaftEntry> entries, long commit)
            implements RaftMessage {
        /** Index of the last entry that the follower has when it accepts this. */
        public long lastIndex() {
            return previous.index() + entries.size();
        }
    }

    /** Everything up to {@code match} is on the follower's disk and equals the leader's log. */
    record AppendAccepted(MemberId from, MemberId to, long term, long match) implements RaftMessage {}

    /**
     * A rejection: the follower's log lacks {@code previous}.
     *
     * @param hint the last position of the follower's log at or before {@code previous} whose term
     *     is not above the leader's there; nothing after it can match, so each round trip skips a
     *     term instead of an entry
     */
    record AppendRefused(MemberId from, MemberId to, long term, long previous, LogPosition hint)
            implements RaftMessage {}

    /**
     * A leader's heartbeat.
     *
     * @param commit the leader's commit index, but no further than the follower's log is known to
     *     match
     * @param round the number of the heartbeat round, which confirms ReadIndex requests; 0 needs no
     *     response
     */
    record Heartbeat(MemberId from, MemberId to, long term, long commit, long round) implements RaftMessage {}

    record HeartbeatResponse(MemberId from, MemberId to, long term, long round) implements RaftMessage {}

    /** Commands that a follower forwards to the leader; {@code id} identifies them in a refusal. */
    record ForwardedCommands(MemberId from, MemberId to, long term, long id, List<Bytes> commands)
            implements RaftMessage {}

    /** A membership change that a follower forwards to the leader. */
    record ForwardedChange(MemberId from, MemberId to, long term, long id, MembershipChange change, Bytes context)
            implements RaftMessage {}

    /** What was forwarded under {@code id} is in no log and never will be. */
    record ForwardRefused(MemberId from, MemberId to, long term, long id, RaftRefusal refusal) implements RaftMessage {}

    /** A follower's request for a ReadIndex. */
    record ReadIndexRequest(MemberId from, MemberId to, long term, long id) implements RaftMessage {}

    record ReadIndexResponse(MemberId from, MemberId to, long term, long id, long index) implements RaftMessage {}

    /** An order to campaign at once, for a leadership transfer (thesis 3.10). */
    record TimeoutNow(MemberId from, MemberId to, long term) implements RaftMessage {}

    /** An offer of a snapshot to a follower that needs entries that were truncated. */
    record SnapshotOffer(MemberId from, MemberId to, long term, long transfer, RaftSnapshotMeta metadata)
            implements RaftMessage {}

    /**
     * A chunk of an offered snapshot.
     *
     * @param crc CRC32C of the data
     */
    record SnapshotChunk(
            MemberId from, MemberId to, long term, long transfer, long offset, Bytes data, int crc, boolean last)
            implements RaftMessage {}

    /**
     * The receiver's progress with a snapshot.
     *
     * @param offset the bytes received so far, and so the next offset expected
     */
    record SnapshotResponse(MemberId from, MemberId to, long term, long transfer, Stage stage, long offset)
            implements RaftMessage {
        /** What the receiver does with the snapshot. */
        public enum Stage {
            RECEIVING,
            INSTALLED,
            /** Not wanted, damaged or failed: the sender stops. */
            REJECTED
        }
    }

    /** A notice that the receiver is no longer a member and must stop. */
    record Removed(MemberId from, MemberId to, long term) implements RaftMessage {}
}
