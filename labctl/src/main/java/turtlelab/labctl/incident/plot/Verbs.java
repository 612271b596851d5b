package turtlelab.labctl.incident.plot;

import java.util.List;

/** The way to labctl's own verbs, at the incident's lab. */
public interface Verbs {
    /** Runs the words behind {@code labctl}; returns the exit code. */
    int run(List<String> words);
}
