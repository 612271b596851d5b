package turtlelab.labctl.lab;

import java.util.Map;
import turtlelab.common.labcontrol.CrashDetection;
import turtlelab.common.labcontrol.ResetRequest;

/** The options that only the local turtled nodes of a lesson or an incident have. */
public record ExerciseOptions(LabFolder folder) {

    private static final String KEY = "exercise-crash-detection";

    /** Gives them to the nodes that start from now on. */
    public void enable(CrashDetection detection) {
        folder.save(KEY, detection.toString());
    }

    public boolean allowsReset() {
        return folder.saved(KEY).isPresent();
    }

    public CrashDetection crashDetection() {
        return CrashDetection.parse(folder.saved(KEY).orElse(""));
    }

    Map<String, String> environment() {
        return allowsReset()
                ? Map.of(
                        ResetRequest.VARIABLE,
                        "on",
                        CrashDetection.VARIABLE,
                        crashDetection().toString())
                : Map.of();
    }
}
