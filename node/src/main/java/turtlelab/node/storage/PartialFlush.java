package turtlelab.node.storage;

/**
 * A callback that flushes a large request's changes in mid-request, to bound its heap use. Called
 * on the apply thread.
 */
@FunctionalInterface
public interface PartialFlush {
    /** Never flushes: everything stays in the heap until the next commit. */
    PartialFlush NONE = _ -> {};

    /**
     * @param request the entries written so far; all other table content is complete
     */
    void write(UnfinishedChange request);
}
