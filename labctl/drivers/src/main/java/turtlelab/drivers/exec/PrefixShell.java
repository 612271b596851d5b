package turtlelab.drivers.exec;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.common.base.StdStreams;

/**
 * A shell that prefixes every command, for example to enter a namespace. File writes go to the
 * underlying shell unchanged.
 */
public record PrefixShell(Shell shell, List<String> prefix) implements Shell {

    public PrefixShell {
        prefix = List.copyOf(prefix);
    }

    @Override
    public ShellOutput run(ShellCommand command) {
        return shell.run(prefixed(command));
    }

    @Override
    public ShellOutput stream(ShellCommand command, Consumer<String> line) throws InterruptedException {
        return shell.stream(prefixed(command), line);
    }

    @Override
    public int follow(ShellCommand command, Consumer<String> line) throws InterruptedException {
        return shell.follow(prefixed(command), line);
    }

    @Override
    public int attach(ShellCommand command, StdStreams streams) throws InterruptedException {
        return shell.attach(prefixed(command), streams);
    }

    @Override
    public void write(NodePath file, String text) {
        shell.write(file, text);
    }

    private ShellCommand prefixed(ShellCommand command) {
        var args = new ArrayList<>(prefix);
        args.addAll(command.args());
        return new ShellCommand(args, command.environment(), command.folder());
    }
}
