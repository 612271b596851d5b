package turtlelab.labctl.cli.verb;

import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.GoOnAlone;
import turtlelab.labctl.lab.action.Start;
import turtlelab.labctl.render.Progress;

/** {@code labctl start}. */
@Command(
        name = "start",
        header = "Start nodes, all at once, and wait until they are healthy.",
        description =
                "Refuses while any node of the lab is not provisioned. Nodes that run already stay"
                    + " as they are. Fails with the reason and the place of the logs when time is"
                    + " up.",
        footer = {"%nExamples:", "  labctl start", "  labctl start turtle2 turtle3 --timeout 30"})
public final class StartCommand extends NodesVerb {

    @Option(
            names = "--force-new-cluster",
            description =
                    "When most members are lost for ever: the one node that is named goes on as a"
                            + " cluster of its own, with its data. Counts for this start only.")
    private boolean alone;

    public StartCommand() {
        super("What was started runs on: `labctl start` goes on, `labctl status` shows it.");
    }

    @Override
    void act(LiveLab lab, List<NodeSpec> nodes, Progress progress, Duration limit)
            throws InterruptedException {
        if (alone) {
            new GoOnAlone(lab, progress, limit).run(nodes);
        } else {
            new Start(lab, progress, limit).run(nodes);
        }
        print("endpoints: " + lab.endpoints());
    }
}
