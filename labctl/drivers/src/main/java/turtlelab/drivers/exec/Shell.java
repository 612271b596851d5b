package turtlelab.drivers.exec;

import java.util.function.Consumer;
import turtlelab.common.base.StdStreams;

/** An executor of commands on one machine. */
public interface Shell {

    /**
     * Runs the command to completion with empty stdin.
     *
     * @throws CommandFailedException if it cannot be started, times out, or exceeds the output
     *     limit
     */
    ShellOutput run(ShellCommand command);

    /**
     * Runs the command without a timeout and passes on each stdout line as it arrives. Use it for
     * output that may not fit in memory.
     *
     * @return its exit code and stderr
     */
    ShellOutput stream(ShellCommand command, Consumer<String> line) throws InterruptedException;

    /**
     * Runs the command and passes on each output line until it exits or the thread is interrupted.
     *
     * @return its exit code
     */
    int follow(ShellCommand command, Consumer<String> line) throws InterruptedException;

    /**
     * Runs the command on the user's own streams, without a time limit.
     *
     * @return its exit code
     */
    int attach(ShellCommand command, StdStreams streams) throws InterruptedException;

    /** Writes a file atomically: a reader sees the old content or the new. */
    void write(NodePath file, String text);

    /**
     * Runs the command and expects it to succeed.
     *
     * @return what it wrote to stdout
     * @throws CommandFailedException when it does not exit with 0
     */
    default String expect(ShellCommand command) {
        var output = run(command);
        if (!output.succeeded()) {
            throw new CommandFailedException(command, output);
        }
        return output.out();
    }
}
