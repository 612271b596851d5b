package turtlelab.node.soak.cluster;

import java.util.List;

/** Thrown when the soak test finds a violated guarantee. */
public final class SoakViolationException extends Exception {
    public SoakViolationException(String what) {
        super(what);
    }

    public static SoakViolationException of(List<String> what) {
        return new SoakViolationException(String.join("\n", what));
    }
}
