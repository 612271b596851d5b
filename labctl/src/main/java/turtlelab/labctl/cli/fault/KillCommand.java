package turtlelab.labctl.cli.fault;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** {@code labctl kill}. */
@Command(
        name = "kill",
        header = "Kill nodes with SIGKILL, as in a process crash.",
        description = "The disk stays as it is; `labctl start NODE` or `labctl up` brings the node back."
                + " Unlike `labctl fault add kill`, it does not guard the quorum,"
                + " and `labctl fault heal` does not undo it.",
        footer = {"%nExamples:", "  labctl kill turtle2", "  labctl kill leader", "  labctl kill follower"})
public final class KillCommand extends DaemonCommand {

    @Parameters(arity = "1..*", paramLabel = "NODE", description = NodeArguments.HELP)
    private List<String> names = List.of();

    @Override
    List<String> names() {
        return names;
    }

    @Override
    String act(LiveLab lab, NodeSpec node) throws InterruptedException {
        boolean running = lab.process(node).isPresent();
        LabProvider.of(lab).node(node).kill();
        return running ? "killed" : "not running";
    }
}
