package turtlelab.common.discovery;

/** Thrown when the discovery service returns an error; the message is its own, in etcd's format. */
public final class RegistryException extends Exception {
    private static final long serialVersionUID = 1;

    public RegistryException(String message) {
        super(message);
    }
}
