package turtlelab.labctl.lab;

import java.util.HashMap;
import java.util.Map;
import turtlelab.drivers.exec.ShellCommand;

/**
 * The JIT of a lab's nodes. A short-lived lab ends before C2 pays off, so it gets C1 alone unless
 * the user has chosen; docs/reference/performance.md has the measurements.
 */
final class JitSetting {
    private static final String VARIABLE = "TURTLED_JIT";

    private JitSetting() {}

    /** Adds it to a daemon's command, given labctl's own environment. */
    static ShellCommand apply(ShellCommand daemon, LabFolder folder, Map<String, String> own) {
        if (!folder.isShortLived()) {
            return daemon;
        }
        var chosen = own.getOrDefault(VARIABLE, "");
        var environment = new HashMap<>(daemon.environment());
        environment.put(VARIABLE, chosen.isEmpty() ? "c1" : chosen);
        return daemon.with(environment);
    }
}
