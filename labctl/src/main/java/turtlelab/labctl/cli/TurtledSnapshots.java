package turtlelab.labctl.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.etcdctl.context.SnapshotRunner;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ProgramLocator;

/** An adapter that runs snapshot commands through this machine's turtled. */
record TurtledSnapshots(ProgramLocator programLocator) implements SnapshotRunner {

    private static final Duration TIMEOUT = Duration.ofHours(1);

    @Override
    public Result run(List<String> args) {
        try {
            var command = new ArrayList<>(
                    List.of(programLocator.daemon(Engine.TURTLED).toString()));
            command.add("snapshot");
            command.addAll(args);
            var output = new LocalShell(TIMEOUT).run(ShellCommand.of(command));
            return new Result(output.succeeded(), output.out(), output.err());
        } catch (LabException e) { // there is no turtled, or it hangs
            return new Result(false, "", "Error: " + e.getMessage());
        }
    }
}
