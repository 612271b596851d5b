package turtlelab.labctl.cli.support;

import java.util.List;
import turtlelab.labctl.provider.CliSession;

/** An in-process runner of labctl commands, for commands that run others. No shell is involved. */
public interface CommandInvoker {
    /**
     * Runs one command line, with the streams, folder and environment of this session.
     *
     * @return the exit code
     */
    int call(CliSession session, List<String> args);
}
