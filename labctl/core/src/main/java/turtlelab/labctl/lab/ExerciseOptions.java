package turtlelab.labctl.lab;

import java.util.Map;
import turtlelab.common.labcontrol.CrashDetection;
import turtlelab.common.labcontrol.ResetRequest;

/**
 * The options of the local turtled nodes of a lesson or an incident. Such a node can be reset in place, and detects a
 * peer's crash in the way that its exercise has chosen. The nodes of any other lab get neither option.
 */
public record ExerciseOptions(LabFolder folder) {
    /** The lab's record has this key only for an exercise. Its value is the crash detection. */
    private static final String KEY = "exercise-crash-detection";

    /** Marks the lab as that of an exercise. Nodes that already run keep their options until they start again. */
    public void enable(CrashDetection detection) {
        folder.save(KEY, detection.toString());
    }

    /** Whether the lab is that of an exercise, so that its nodes start with these options. */
    public boolean isEnabled() {
        return folder.saved(KEY).isPresent();
    }

    /** How the lab's nodes detect a peer's crash, which is the default way outside an exercise. */
    public CrashDetection crashDetection() {
        return CrashDetection.parse(folder.saved(KEY).orElse(""));
    }

    /** The environment variables that give a node the options. */
    Map<String, String> environment() {
        if (!isEnabled()) {
            return Map.of();
        }
        return Map.of(
                ResetRequest.VARIABLE,
                "on",
                CrashDetection.VARIABLE,
                crashDetection().toString());
    }
}
