package turtlelab.labctl.lab;

import java.util.Objects;

/** The version of labctl. */
public final class LabctlVersion {
    private LabctlVersion() {}

    /**
     * The version and commit, as in {@code 0.2.0+1a2b3c4d}; "development" when not running from a
     * jar.
     */
    public static String get() {
        return Objects.requireNonNullElse(LabctlVersion.class.getPackage().getImplementationVersion(), "development");
    }
}
