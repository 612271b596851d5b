package turtlelab.drivers.exec;

/**
 * Thrown when a labctl operation fails or is refused. The message states the problem and the fix;
 * the kind determines labctl's exit code.
 */
public class LabException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** The failure category, which scripts see as the exit code. */
    public enum Kind {
        /** Wrong flag, file, name or machine: exit 1. */
        CONFIGURATION,
        /** A safety check refused the operation: exit 2. */
        REFUSED,
        /** A node or a command failed: exit 4. */
        UNAVAILABLE,
        /** The cluster cannot take another member: exit 3. */
        FULL,
        /** The nodes run, but the cluster is not healthy: exit 5. */
        UNHEALTHY,
        /** A concurrent change won; a retry may help: exit 6. */
        RACE,
    }

    private final Kind kind;

    public LabException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public LabException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** A failure of the kind {@link Kind#CONFIGURATION}. */
    public static LabException invalid(String message) {
        return new LabException(Kind.CONFIGURATION, message);
    }

    /** A failure of the kind {@link Kind#REFUSED}. */
    public static LabException refused(String message) {
        return new LabException(Kind.REFUSED, message);
    }

    /** A failure of the kind {@link Kind#UNAVAILABLE}. */
    public static LabException unavailable(String message) {
        return new LabException(Kind.UNAVAILABLE, message);
    }

    /** A failure of the kind {@link Kind#UNHEALTHY}. */
    public static LabException unhealthy(String message) {
        return new LabException(Kind.UNHEALTHY, message);
    }

    public Kind kind() {
        return kind;
    }
}
