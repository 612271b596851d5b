package turtlelab.labctl.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.ctl.setting.Snapshots;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Programs;

/**
 * An adapter that runs snapshot commands through this machine's turtled.
 */
record TurtledSnapshots(Programs programs) implements Snapshots {

    private static final Duration LIMIT = Duration.ofHours(1);

    @Override
    public Told run(List<String> words) {
        try {
            var command = new ArrayList<>(List.of(programs.daemon(Engine.TURTLED).toString()));
            command.add("snapshot");
            command.addAll(words);
            var output = new LocalShell(LIMIT).run(Command.of(command));
            return new Told(output.succeeded(), output.out(), output.err());
        } catch (LabFailure e) { // there is no turtled, or it hangs
            return new Told(false, "", "Error: " + e.getMessage());
        }
    }
}
