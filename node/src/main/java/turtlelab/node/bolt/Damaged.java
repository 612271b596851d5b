package turtlelab.node.bolt;

import java.io.IOException;

/** A file that breaks the rules of its form. The message says which one, and where. */
public final class Damaged extends IOException {
    private static final long serialVersionUID = 1;

    public Damaged(String what) {
        super("it is damaged: " + what);
    }
}
