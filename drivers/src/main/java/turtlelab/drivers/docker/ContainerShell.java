package turtlelab.drivers.docker;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Output;
import turtlelab.drivers.exec.Shell;
import turtlelab.join.base.Streams;

/**
 * A shell for a node in a container. The node's files are bind-mounted at their host paths, so labctl's own commands run on the host, even if the container is stopped. Only attached user commands run inside.
 */
record ContainerShell(Containers containers, String container) implements Shell {

    private static final Shell HERE = new LocalShell(Duration.ofSeconds(30));

    @Override
    public Output run(Command command) {
        return HERE.run(command);
    }

    @Override
    public Output stream(Command command, Consumer<String> line) throws InterruptedException {
        return HERE.stream(command, line);
    }

    @Override
    public int follow(Command command, Consumer<String> line) throws InterruptedException {
        return HERE.follow(command, line);
    }

    @Override
    public int attach(Command command, Streams streams) throws InterruptedException {
        var words = new ArrayList<>(List.of("exec", "--interactive"));
        command.environment()
                .forEach((key, value) -> words.addAll(List.of("--env", key + "=" + value)));
        words.add(container);
        words.addAll(command.words());
        return HERE.attach(containers.command(words), streams);
    }

    @Override
    public void write(Path file, String text) {
        HERE.write(file, text);
    }
}
