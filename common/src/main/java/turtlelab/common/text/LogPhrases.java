package turtlelab.common.text;

/** The phrases in turtled's log that labctl takes as evidence. Nodes of earlier releases write them too. */
public final class LogPhrases {
    /** Part of the warning with which a member raises the NOSPACE alarm for its memory, and not for its file. */
    public static final String LARGER_HEAP = "give this member a larger heap (TURTLED_HEAP)";

    private LogPhrases() {}

    /** What a follower logs when it rejects the leader with this ID, in hex. */
    public static String lostCommit(String leader, long term) {
        return "leader " + leader + " of term " + term + " lacks committed entries";
    }
}
