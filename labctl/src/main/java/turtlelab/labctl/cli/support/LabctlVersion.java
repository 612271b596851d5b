package turtlelab.labctl.cli.support;

import java.util.Objects;

/** The version of labctl. */
public final class LabctlVersion {
    private LabctlVersion() {}

    /** The version in the jar's manifest; "development" when not running from a jar. */
    public static String get() {
        return Objects.requireNonNullElse(
                LabctlVersion.class.getPackage().getImplementationVersion(), "development");
    }
}
