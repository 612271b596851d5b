package turtlelab.drivers.docker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/**
 * A shell for a node in a container. The node's files are bind-mounted at their host paths, so
 * labctl's own commands run on the host, even if the container is stopped. Only attached user
 * commands run inside.
 */
record ContainerShell(ContainerCli cli, String container) implements Shell {

    private static final Shell HOST = new LocalShell(Duration.ofSeconds(30));

    @Override
    public ShellOutput run(ShellCommand command) {
        return HOST.run(command);
    }

    @Override
    public ShellOutput stream(ShellCommand command, Consumer<String> line) throws InterruptedException {
        return HOST.stream(command, line);
    }

    @Override
    public int follow(ShellCommand command, Consumer<String> line) throws InterruptedException {
        return HOST.follow(command, line);
    }

    @Override
    public int attach(ShellCommand command, StdStreams streams) throws InterruptedException {
        var args = new ArrayList<>(List.of("exec", "--interactive"));
        command.environment().forEach((key, value) -> args.addAll(List.of("--env", key + "=" + value)));
        args.add(container);
        args.addAll(command.args());
        return HOST.attach(cli.command(args), streams);
    }

    @Override
    public void write(NodePath file, String text) {
        HOST.write(file, text);
    }
}
