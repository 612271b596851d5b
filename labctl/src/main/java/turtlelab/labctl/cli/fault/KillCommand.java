package turtlelab.labctl.cli.fault;

import picocli.CommandLine.Command;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** {@code labctl kill}. */
@Command(
        name = "kill",
        header = "Kill nodes with SIGKILL, as in a process crash.",
        description = "The disk stays as it is; `labctl start NODE` or `labctl up` brings the node back.",
        footer = {"%nExamples:", "  labctl kill turtle2", "  labctl kill leader"})
public final class KillCommand extends DaemonCommand {

    @Override
    String act(LiveLab lab, NodeSpec node) throws InterruptedException {
        boolean running = lab.process(node).isPresent();
        LabProvider.of(lab).node(node).kill();
        return running ? "killed" : "not running";
    }
}
