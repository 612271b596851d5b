package turtlelab.judge.verdict;

/**
 * The outcome for a guarantee or a whole run; the worst comes last.
 */
public enum Standing {
    /**
 * The run did not exercise the guarantee.
 */
    UNTRIED("not tried"),
    KEPT("kept"),
    /**
 * Inconclusive: the evidence is incomplete.
 */
    UNPROVED("nothing proved"),
    BROKEN("broken");

    private final String words;

    Standing(String words) {
        this.words = words;
    }

    @Override
    public String toString() {
        return words;
    }
}
