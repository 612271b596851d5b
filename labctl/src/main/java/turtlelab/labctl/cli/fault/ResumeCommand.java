package turtlelab.labctl.cli.fault;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.IdleNodes;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** {@code labctl resume}. */
@Command(
        name = "resume",
        header = "Resume paused nodes with SIGCONT.",
        description = "Nodes that are not paused are left alone.",
        footer = {"%nExamples:", "  labctl resume turtle2", "  labctl resume"})
public final class ResumeCommand extends DaemonCommand {

    @Parameters(arity = "0..*", paramLabel = "NODE", description = NodeArguments.HELP_OR_ALL)
    private List<String> names = List.of();

    @Override
    List<String> names() {
        return names;
    }

    @Override
    String act(LiveLab lab, NodeSpec node) throws InterruptedException {
        var before = lab.process(node);
        LabProvider.of(lab).node(node).resume();
        return before.map(it -> it.paused() ? "resumed" : "was not paused").orElse("not running");
    }

    /** A role selects a running node first, so `resume follower` need not undo `pause follower`. */
    @Override
    List<String> describeRest(LiveLab lab) throws InterruptedException {
        return IdleNodes.find(lab).describePaused().stream().toList();
    }
}
