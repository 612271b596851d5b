package turtlelab.labctl.cli.lifecycle;

import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/** {@code labctl stop}. */
@Command(
        name = "stop",
        header = "Stop nodes gracefully (SIGTERM) and wait until they exit.",
        description = "Data and settings stay. Nodes that do not run are left alone.",
        footer = {"%nExamples:", "  labctl stop", "  labctl stop turtle2"})
public final class StopCommand extends NodeLifecycleCommand {

    public StopCommand() {
        super("`labctl stop` continues, `labctl status` shows the progress.");
    }

    @Override
    void act(LiveLab lab, List<NodeSpec> nodes, ProgressReporter progress, Duration limit) throws InterruptedException {
        new LabProvider(lab, progress, limit).stop(nodes);
    }
}
