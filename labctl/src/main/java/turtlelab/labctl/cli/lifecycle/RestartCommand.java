package turtlelab.labctl.cli.lifecycle;

import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.SetOptions;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.StopAction;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.render.ProgressReporter;

/** {@code labctl restart}. */
@Command(
        name = "restart",
        header = "Stop nodes gracefully, then start them again from their data.",
        description =
                "Returns when they are healthy; the timeout applies to stopping and starting"
                        + " separately. Settings from --set persist, for all nodes or for the named"
                        + " ones.",
        footer = {
            "%nExamples:",
            "  labctl restart",
            "  labctl restart turtle1",
            "  labctl restart --set quota-backend-bytes=1G"
        })
public final class RestartCommand extends NodeLifecycleCommand {

    @Mixin private final SetOptions set = new SetOptions();

    public RestartCommand() {
        super("`labctl up` starts what does not run, `labctl status` shows it.");
    }

    @Override
    void act(LiveLab lab, List<NodeSpec> nodes, ProgressReporter progress, Duration limit)
            throws InterruptedException {
        new LabPreflight(lab).checkIdle(nodes); // never stop a node that could not start again
        set.apply(lab, nodes);
        SetOptions.warnings(lab.lab(), session().environment()).forEach(progress::note);
        new StopAction(lab, progress, limit).run(nodes);
        new StartAction(lab, progress, limit).run(nodes);
    }
}
