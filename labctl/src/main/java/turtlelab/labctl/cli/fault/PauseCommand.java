package turtlelab.labctl.cli.fault;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** {@code labctl pause}. */
@Command(
        name = "pause",
        header = "Pause nodes with SIGSTOP; their sockets stay open.",
        description = "After `labctl resume NODE` a node continues, unaware that it was paused.",
        footer = {"%nExamples:", "  labctl pause turtle2", "  labctl pause leader"})
public final class PauseCommand extends DaemonCommand {

    @Parameters(arity = "1..*", paramLabel = "NODE", description = NodeArguments.HELP)
    private List<String> names = List.of();

    @Override
    List<String> names() {
        return names;
    }

    @Override
    String act(LiveLab lab, NodeSpec node) throws InterruptedException {
        var before = lab.process(node);
        LabProvider.of(lab).node(node).pause();
        return before.map(it -> it.paused() ? "paused already" : "paused").orElse("not running");
    }
}
