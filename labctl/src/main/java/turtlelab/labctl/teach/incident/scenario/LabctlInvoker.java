package turtlelab.labctl.teach.incident.scenario;

import java.util.List;

/** A callback that runs labctl commands against the incident's lab. */
public interface LabctlInvoker {
    /** Runs {@code labctl} with these arguments; returns the exit code. */
    int run(List<String> args);
}
