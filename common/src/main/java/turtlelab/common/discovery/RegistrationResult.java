package turtlelab.common.discovery;

/** The outcome of registering with a discovery service. */
public sealed interface RegistrationResult {
    /** All initial members have registered: {@code name=url,...}. */
    record Complete(String initialCluster) implements RegistrationResult {}

    /** The cluster was already full. */
    record Full(int size) implements RegistrationResult {}

    /** This member ID has registered before, from a data directory that is gone. */
    record DuplicateId() implements RegistrationResult {}

    /** Two initial members have the same name. */
    record DuplicateName() implements RegistrationResult {}

    /** The token cannot be used. */
    record Unusable(String why) implements RegistrationResult {}
}
