package turtlelab.common.quorum;

/**
 * The voter counts of the <em>committed</em> membership, which includes members that have never
 * run.
 *
 * @param started those that have run and published their names
 * @param unstarted those that were added and have never been seen
 * @param voting those that answered the probe and agree on a leader
 */
public record Voters(int started, int unstarted, int voting) {
    public Voters {
        if (started < 0 || unstarted < 0 || voting < 0 || voting > started + unstarted) {
            throw new IllegalArgumentException("%d started, %d not, %d voting".formatted(started, unstarted, voting));
        }
    }

    /** The counts for members that have all started, of which some are down. */
    public static Voters of(int members, int down) {
        return new Voters(members, 0, members - down);
    }

    /** The total number of voters. */
    public int count() {
        return started + unstarted;
    }

    public int down() {
        return count() - voting;
    }

    /** The size of a majority. */
    public int quorum() {
        return quorum(count());
    }

    /** The size of a majority of this many voters. */
    public static int quorum(int voters) {
        return voters / 2 + 1;
    }

    /** Whether enough voters are voting to commit writes. */
    public boolean hasQuorum() {
        return voting >= quorum();
    }

    /** How many more may fail before writes stop; 0 when they have stopped already. */
    public int tolerance() {
        return Math.max(0, voting - quorum());
    }

    /** With one more that may never start. */
    Voters withNewcomer() {
        return new Voters(started, unstarted + 1, voting);
    }

    /** Without one that is up, or without one that is down. */
    Voters without(boolean up) {
        var rest = Math.max(0, started - 1);
        return new Voters(
                rest, started == 0 ? unstarted - 1 : unstarted, Math.min(up ? voting - 1 : voting, count() - 1));
    }

    /** Such as {@code 3 voters need 2 for a quorum; 2 are voting}. */
    @Override
    public String toString() {
        return "%s for a quorum; %s voting".formatted(need(), are(voting));
    }

    private String need() {
        var voters = count() == 1 ? "1 voter needs " : count() + " voters need ";
        var never = unstarted == 0 ? "" : " (%d never started)".formatted(unstarted);
        return voters.replace(" need", never + " need") + quorum();
    }

    static String are(int number) {
        return number == 1 ? "1 is" : number + " are";
    }
}
