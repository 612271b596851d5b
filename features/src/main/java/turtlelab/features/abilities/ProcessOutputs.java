package turtlelab.features.abilities;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import turtlelab.features.process.OutputMarks;
import turtlelab.features.process.ProcessOutput;
import turtlelab.labctl.timeline.Timeline;

/** The output of a scenario's background processes. */
public interface ProcessOutputs {
    Timeline timeline();

    OutputMarks marksOf(String name);

    /** The output of its current run. */
    ProcessOutput outputOfRun(String name);

    /** Its exit code; empty while it runs. */
    OptionalInt exitCodeOf(String name);

    /** Whether this step or the one before it had a fault. */
    boolean followsFault();

    /** Its output since the latest fault. It fails if the scenario has had none. */
    ProcessOutput outputSinceFault(String name);

    /** Waits until the timeline has what these processes have printed so far, and returns that time. */
    Duration awaitOutput(Collection<String> names);

    /** Whether it has exited, and the timeline has all its output. */
    default boolean hasEnded(String name) {
        if (exitCodeOf(name).isEmpty()) {
            return false;
        }
        awaitOutput(List.of(name));
        return true;
    }
}
