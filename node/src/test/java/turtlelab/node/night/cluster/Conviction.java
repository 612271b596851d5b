package turtlelab.node.night.cluster;

import java.util.List;

/**
 * Thrown when the soak test finds a violated guarantee.
 */
public final class Conviction extends Exception {
    public Conviction(String what) {
        super(what);
    }

    public static Conviction of(List<String> what) {
        return new Conviction(String.join("\n", what));
    }
}
