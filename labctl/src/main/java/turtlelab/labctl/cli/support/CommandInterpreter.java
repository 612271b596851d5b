package turtlelab.labctl.cli.support;

import java.util.List;
import picocli.CommandLine;
import turtlelab.labctl.provider.CliSession;

/** What the command box needs from labctl besides running its commands. */
public interface CommandInterpreter extends CommandInvoker {
    /**
     * Parses a command line as a run would, and runs nothing.
     *
     * @throws CommandLine.ParameterException if it is wrong
     */
    CommandLine.ParseResult parse(List<String> args);

    /** All commands. */
    CommandLine describe();

    /** Runs the bundled etcdctl itself, without the defaults and the guard of {@code ctl}. */
    int callEtcdctl(CliSession session, List<String> args);
}
