package turtlelab.drivers.exec;

/** The exit code, stdout and stderr of a finished command. */
public record ShellOutput(int exitCode, String out, String err) {

    public boolean succeeded() {
        return exitCode == 0;
    }
}
