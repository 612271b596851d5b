package turtlelab.common.labclock;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;

/**
 * The Raft state that a node reports to its lab. Members are hex IDs; an empty string means none.
 *
 * @param names of the members that have published one
 * @param roster a number that changes with the membership
 * @param failures the number of failed client calls
 * @param peers empty unless the node leads
 * @param syncing whether a term, vote or entry is not on disk yet
 * @param arrivals the number of peer messages that it has received
 * @param confirmingRead whether a read waits for a quorum to confirm the leader
 * @param rejections the latest messages that it has refused or ignored
 * @param calls the latest key-value calls that it has received in slow motion
 */
public record RaftStatusReport(
        RoleState standing,
        Timing timing,
        LogTail log,
        Map<String, String> names,
        int roster,
        long failures,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<PeerIndexes> peers,
        boolean syncing,
        long arrivals,
        boolean confirmingRead,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Rejection> rejections,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<ClientCall> calls) {

    /** The request for everything but log entries. */
    public static final String REQUEST = "look";

    /** The same request, which first lets the election timer expire. */
    public static final String EXPIRE_TIMER = "timeout";

    /** The request for a report after the election timer has been advanced to the minimum election timeout. */
    public static final String ADVANCE_TIMER = "advance";

    /** The maximum number of entries in a report. */
    public static final int MAX_ENTRIES = 64;

    /** The number of new entries per poll that is too many to display one by one. */
    public static final int BURST_ENTRIES = 16;

    /** The request for the entries after this one, or for the last ones if the node lacks it. */
    public static String request(long index, long term) {
        return REQUEST + " " + index + " " + term;
    }

    /** A member's name, or its ID if it has published none. */
    public String nameOf(String id) {
        return names.getOrDefault(id, id);
    }

    /** A leader's nextIndex and matchIndex for one member. */
    public record PeerIndexes(String id, long next, long match) {}

    /**
     * A message that the node has refused or ignored.
     *
     * @param number counts the node's rejections since its start
     * @param kind one of {@link MessageKinds#ALL}
     * @param prevLogIndex that of an append, and otherwise 0
     * @param reason a clause that follows the node's name, such as "refuses it: …"
     */
    public record Rejection(long number, String from, String kind, long term, long prevLogIndex, String reason) {}

    /** A client's request in a few words, and the response, which is empty while the client waits. */
    public record ClientCall(long number, String request, String response, boolean failed, long began, long ended) {}

    /** A node's role, term, leader and vote. */
    public record RoleState(String self, RaftRole office, long term, String leader, String vote) {}

    /** A Raft role; {@code ASKING} is a pre-candidate. */
    public enum RaftRole {
        FOLLOWER,
        ASKING,
        CANDIDATE,
        LEADER,
        LEARNER;

        /** The role's name in output and in lesson files. */
        public String label() {
            return switch (this) {
                case FOLLOWER -> "follower";
                case ASKING -> "pre-candidate";
                case CANDIDATE -> "candidate";
                case LEADER -> "leader";
                case LEARNER -> "learner";
            };
        }
    }

    /**
     * A node's timer, in lab nanoseconds.
     *
     * @param left until a leader's next heartbeat, or another role's election timeout
     * @param length the timer's full duration
     * @param election the minimum election timeout
     * @param followsLab whether the node uses the {@link LabClock}
     * @param machine the host clock's reading at that time
     */
    public record Timing(long left, long length, long election, boolean followsLab, long machine) {}

    /** The end of a node's log. */
    public record LogTail(long last, long commit, long applied, List<LogLine> entries) {}

    /**
     * A summary of a log entry: its kind, and the start of its key and of its value, if it has them.
     *
     * @param value empty also in the report of a node of an earlier release
     */
    public record LogLine(
            long index,
            long term,
            String kind,
            String key,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String value) {}
}
