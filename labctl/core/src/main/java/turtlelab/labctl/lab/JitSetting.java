package turtlelab.labctl.lab;

import java.util.HashMap;
import java.util.Map;
import turtlelab.drivers.exec.ShellCommand;

/**
 * The JIT of a lab's nodes. A lab is mostly young and idle, where C2 costs more than it gains, so local nodes get
 * C1 alone. Installed services keep the tiered JIT. docs/reference/performance.md has the measurements.
 */
public enum JitSetting {
    C1("c1"),
    TIERED("tiered");

    private static final String VARIABLE = "TURTLED_JIT";
    private static final String SMALL_VARIABLE = "TURTLED_SMALL_YOUNG";
    private static final String SAVED = "jit";

    private final String id;

    JitSetting(String id) {
        this.id = id;
    }

    /** The setting that a local lab gets, given labctl's own environment. */
    public static JitSetting ofLocalLab(Map<String, String> own) {
        var chosen = own.getOrDefault(VARIABLE, "");
        return chosen.isEmpty() || chosen.equals(C1.id) ? C1 : TIERED;
    }

    /** Gives a lab this setting regardless of the environment, for a benchmark. */
    public void saveIn(LabFolder folder) {
        folder.save(SAVED, id);
    }

    /** Adds the lab's setting to a daemon's command, given labctl's own environment. */
    static ShellCommand apply(ShellCommand daemon, LabFolder folder, boolean isInstalled, Map<String, String> own) {
        if (isInstalled && !folder.isShortLived()) {
            return daemon;
        }
        var environment = new HashMap<>(daemon.environment());
        environment.put(VARIABLE, folder.saved(SAVED).orElse(ofLocalLab(own).id));
        if (folder.isShortLived()) {
            environment.put(SMALL_VARIABLE, "1");
        }
        return daemon.with(environment);
    }

    @Override
    public String toString() {
        return id;
    }
}
