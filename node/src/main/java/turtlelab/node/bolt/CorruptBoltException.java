package turtlelab.node.bolt;

import java.io.IOException;

/** An exception for a file that violates its format. The message says how, and where. */
public final class CorruptBoltException extends IOException {
    private static final long serialVersionUID = 1;

    public CorruptBoltException(String what) {
        super("it is damaged: " + what);
    }
}
