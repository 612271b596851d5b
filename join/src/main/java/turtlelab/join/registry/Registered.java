package turtlelab.join.registry;

/**
 * The outcome of registering with a discovery service.
 */
public sealed interface Registered {
    /**
 * All initial members have registered: {@code name=url,...}.
 */
    record Complete(String initialCluster) implements Registered {}

    /**
 * The cluster was already full.
 */
    record Full(int size) implements Registered {}

    /**
 * This member ID has registered before, from a data directory that is gone.
 */
    record DuplicateId() implements Registered {}

    /**
 * Two initial members have the same name.
 */
    record DuplicateName() implements Registered {}

    /** The token cannot be used. */
    record Unusable(String why) implements Registered {}
}
