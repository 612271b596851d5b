package turtlelab.labctl.cli.open;

import java.util.List;

/** Runs labctl within labctl, for verbs that play others. No shell sees the words. */
public interface Caller {
    /**
     * Runs one command line, with the streams, folder and environment of this session.
     *
     * @return the exit code
     */
    int call(Session session, List<String> words);
}
