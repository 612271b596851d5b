package turtlelab.node.consensus.raft.tracker;

import java.util.Arrays;

/**
 * Majority calculations for elections (thesis 3.4) and commits (3.5). Raft's safety rests on the fact that any two
 * majorities of the same voters have a voter in common.
 */
public final class Quorum {
    /** The result of an election so far. */
    public enum Vote {
        WON,
        PENDING,
        LOST
    }

    private Quorum() {}

    /** The least number of voters in a majority. */
    public static int size(int voters) {
        return voters / 2 + 1;
    }

    /**
     * The highest index that a majority has, or 0 without voters. For the match indexes 4, 7 and 9 it is 7. This
     * method sorts the array.
     */
    public static long committed(long[] matches) {
        if (matches.length == 0) {
            return 0;
        }
        Arrays.sort(matches);
        return matches[matches.length - size(matches.length)];
    }

    /** Tallies an election; it cannot be won without voters. */
    public static Vote vote(int voters, int granted, int refused) {
        if (voters > 0 && granted >= size(voters)) {
            return Vote.WON;
        }
        return voters - refused < size(voters) ? Vote.LOST : Vote.PENDING;
    }
}
