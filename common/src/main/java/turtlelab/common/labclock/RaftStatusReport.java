package turtlelab.common.labclock;

import java.util.List;
import java.util.Map;

/**
 * The Raft state that a node reports to its lab. Members are hex IDs; an empty string means none.
 *
 * @param names of the members that have published one
 * @param roster a number that changes with the membership
 * @param failures the number of failed client calls
 */
public record RaftStatusReport(
        RoleState standing,
        Timing timing,
        LogTail log,
        Map<String, String> names,
        int roster,
        long failures) {

    /** The request for everything but log entries. */
    public static final String REQUEST = "look";

    /** The maximum number of entries in a report. */
    public static final int MAX_ENTRIES = 64;

    /** The number of new entries per poll that is too many to display one by one. */
    public static final int BURST_ENTRIES = 16;

    /** The request for the entries after this one, or for the last ones if the node lacks it. */
    public static String request(long index, long term) {
        return REQUEST + " " + index + " " + term;
    }

    /** A node's role, term, leader and vote. */
    public record RoleState(String self, RaftRole office, long term, String leader, String vote) {}

    /** A Raft role; {@code ASKING} is a pre-candidate. */
    public enum RaftRole {
        FOLLOWER,
        ASKING,
        CANDIDATE,
        LEADER,
        LEARNER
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

    /** A summary of a log entry: its kind and the start of its key, if it has one. */
    public record LogLine(long index, long term, String kind, String key) {}
}
