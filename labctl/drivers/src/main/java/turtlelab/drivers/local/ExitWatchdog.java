package turtlelab.drivers.local;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import turtlelab.common.host.ProcessCommands;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.ShellCommand;

/**
 * A detached process that runs a cleanup command if this JVM ends before closing it, even by SIGKILL.
 * It waits on a pipe that only this JVM holds.
 */
public final class ExitWatchdog implements AutoCloseable {
    private final Process shell;

    private ExitWatchdog(Process shell) {
        this.shell = shell;
    }

    public static ExitWatchdog start(ShellCommand cleanup) {
        var args = new ArrayList<>(ProcessCommands.detachPrefix());
        args.addAll(ProcessCommands.afterInputPrefix());
        args.addAll(cleanup.args());
        var builder = new ProcessBuilder(args).redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD);
        builder.environment().putAll(cleanup.environment());
        try {
            return new ExitWatchdog(builder.start());
        } catch (IOException e) {
            throw new CommandFailedException(cleanup, String.valueOf(e.getMessage()));
        }
    }

    /** Cancels the cleanup. */
    @Override
    public void close() {
        shell.destroyForcibly();
    }
}
