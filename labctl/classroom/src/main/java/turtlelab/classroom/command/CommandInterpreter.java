package turtlelab.classroom.command;

import java.util.List;
import turtlelab.labctl.provider.CliSession;

/** An in-process runner of the command lines that a participant types, or that a lesson or a button shows. */
public interface CommandInterpreter {
    /** Runs labctl with the streams, folder and environment of this session, and returns its exit code. */
    int call(CliSession session, List<String> args);

    /** Runs the bundled etcdctl itself, without the defaults and the guard of {@code ctl}. */
    int callEtcdctl(CliSession session, List<String> args);
}
