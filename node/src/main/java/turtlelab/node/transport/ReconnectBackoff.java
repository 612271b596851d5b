package turtlelab.node.transport;

/**
 * An exponential backoff for reconnecting. It starts short, since a restarted member is soon back.
 */
final class ReconnectBackoff {
    private static final int FIRST_MILLIS = 50;
    private static final int MAX_MILLIS = 1000;

    private int next = FIRST_MILLIS;

    int nextMillis() {
        var pause = next;
        next = Math.min(2 * next, MAX_MILLIS);
        return pause;
    }

    void succeeded() {
        next = FIRST_MILLIS;
    }
}
