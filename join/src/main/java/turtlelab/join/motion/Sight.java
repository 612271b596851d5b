package turtlelab.join.motion;

import java.util.List;
import java.util.Map;

/**
 * What a node shows of itself to its lab. Members go by their IDs in hex; none is an empty text.
 *
 * @param names of the members that have told theirs
 * @param roster another number after a change of members
 * @param failures calls of clients that have ended with an error
 */
public record Sight(
        Standing standing,
        Timing timing,
        Tail log,
        Map<String, String> names,
        int roster,
        long failures) {

    /** Asks for all but the entries. */
    public static final String QUESTION = "look";

    /** At most so many entries are shown. */
    public static final int ENTRIES = 64;

    /** So many new ones at one look are more than an eye can follow, or a page can show. */
    public static final int RACE = 16;

    /** Asks for the entries behind this one, or for the last ones where the node lacks it. */
    public static String question(long index, long term) {
        return QUESTION + " " + index + " " + term;
    }

    /** What a node is in its term. */
    public record Standing(String self, Office office, long term, String leader, String vote) {}

    /** A role in Raft; {@code ASKING} is in a pre-vote. */
    public enum Office {
        FOLLOWER,
        ASKING,
        CANDIDATE,
        LEADER,
        LEARNER
    }

    /**
     * A node's timer, in nanoseconds of the lab.
     *
     * @param left until a leader's next heartbeat, or until any other's patience ends
     * @param length of which that is left
     * @param election the shortest election timeout
     * @param followsLab whether it goes by the {@link LabClock}
     * @param machine what the machine's clock showed meanwhile
     */
    public record Timing(long left, long length, long election, boolean followsLab, long machine) {}

    /** The end of a node's log. */
    public record Tail(long last, long commit, long applied, List<Line> entries) {}

    /** An entry of the log in a word, with the beginning of its key where it has one. */
    public record Line(long index, long term, String kind, String key) {}
}
