package turtlelab.checker.result;

/** The outcome for a guarantee or a whole run; the worst comes last. */
public enum Validity {
    /** The run did not exercise the guarantee. */
    UNTRIED("not checked"),
    KEPT("kept"),
    /** Inconclusive: the evidence is incomplete. */
    UNPROVED("nothing proved"),
    BROKEN("broken");

    private final String label;

    Validity(String label) {
        this.label = label;
    }

    @Override
    public String toString() {
        return label;
    }
}
