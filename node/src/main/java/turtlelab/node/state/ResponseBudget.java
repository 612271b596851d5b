package turtlelab.node.state;

/**
 * One request's share of the memory budget for all responses. It does not affect writes, which are
 * applied whether or not their response fits.
 */
@FunctionalInterface
public interface ResponseBudget {
    /** No client waits for the response, so nothing is read for it. */
    ResponseBudget NO_RESPONSE = _ -> false;

    /** No shared limit. */
    ResponseBudget UNLIMITED = _ -> true;

    /** Reserves more bytes of keys and values; false if they do not fit. Never blocks. */
    boolean tryReserve(long bytes);

    /** As {@link #tryReserve}, for memory that only makes a response faster. */
    default boolean tryReserveSpare(long bytes) {
        return tryReserve(bytes);
    }
}
