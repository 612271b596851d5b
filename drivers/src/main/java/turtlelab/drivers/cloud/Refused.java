package turtlelab.drivers.cloud;

import turtlelab.drivers.exec.LabFailure;

/**
 * Thrown when an API call fails or its outcome is unknown.
 */
final class Refused extends LabFailure {
    private static final long serialVersionUID = 1;

    private final String code;
    private final boolean didNothing;

    Refused(String message, String code, boolean didNothing) {
        super(Kind.UNAVAILABLE, message);
        this.code = code;
        this.didNothing = didNothing;
    }

    /**
 * Whether the API returned this error code, such as {@code InvalidIPAddress.InUse}.
 */
    boolean is(String wanted) {
        return code.equals(wanted);
    }

    /**
 * Whether the call definitely had no effect: no lost response and no server error.
 */
    boolean didNothing() {
        return didNothing;
    }
}
