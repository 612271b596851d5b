package turtlelab.node.state;

/**
 * One request's share of the memory budget for all responses. It does not affect writes, which are applied whether or not their response fits.
 */
@FunctionalInterface
public interface AnswerRoom {
    /**
 * No client waits for the response, so nothing is read for it.
 */
    AnswerRoom NOBODY_WAITS = _ -> false;

    /**
 * No shared limit.
 */
    AnswerRoom ALONE = _ -> true;

    /**
 * Reserves more bytes of keys and values; false if they do not fit. Never blocks.
 */
    boolean take(long bytes);
}
