package turtlelab.drivers.cloud;

import turtlelab.drivers.exec.LabException;

/** Thrown when an API call fails or its outcome is unknown. */
final class Ec2Exception extends LabException {
    private static final long serialVersionUID = 1;

    private final String code;
    private final boolean hadNoEffect;

    Ec2Exception(String message, String code, boolean hadNoEffect) {
        super(Kind.UNAVAILABLE, message);
        this.code = code;
        this.hadNoEffect = hadNoEffect;
    }

    /** Whether the API returned this error code, such as {@code InvalidIPAddress.InUse}. */
    boolean hasCode(String wanted) {
        return code.equals(wanted);
    }

    /** Whether the call definitely had no effect: no lost response and no server error. */
    boolean hadNoEffect() {
        return hadNoEffect;
    }

    /** Whether the API rejected the call, and would reject it again. */
    boolean isRejection() {
        return hadNoEffect && !code.isEmpty() && !code.equals(Ec2Transport.THROTTLED);
    }
}
