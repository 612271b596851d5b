package turtlelab.etcdctl.v2;

import java.util.ArrayList;
import java.util.List;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.GoFlags;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v2.client.V2Flags;
import turtlelab.etcdctl.v2.client.V2Invocation;

/** The v2 etcdctl, which parses the command line and runs the command. */
public final class V2Program {

    private static final int USAGE = 1;

    private final CtlContext context;

    public V2Program(CtlContext context) {
        this.context = context;
    }

    /**
     * Parses this command's flags and arguments.
     *
     * @param args the whole command line, including the command
     * @throws CtlException if a flag is invalid
     */
    public ParsedFlags flags(V2Subcommand command, List<String> args) {
        var known = new ArrayList<>(V2Flags.GLOBAL);
        known.addAll(command.flags());
        try {
            var flags = new GoFlags(known).parse(args, ownArgs(command));
            V2Flags.addEnvironment(flags, context);
            return flags.withArgs(
                    flags.args().subList(command.size(), flags.args().size()));
        } catch (GoFlagException e) {
            context.streams().out().println("Incorrect Usage: " + e.getMessage());
            throw new CtlException(USAGE, String.valueOf(e.getMessage()));
        }
    }

    /** The number of positional arguments before a child command begins. */
    private static int ownArgs(V2Subcommand command) {
        return command == V2Subcommand.EXEC_WATCH ? 2 : Integer.MAX_VALUE;
    }

    /**
     * Runs the command.
     *
     * @throws CtlException if it fails
     */
    public void run(V2Subcommand command, ParsedFlags flags) throws InterruptedException {
        command.run(new V2Invocation(flags, context));
    }
}
