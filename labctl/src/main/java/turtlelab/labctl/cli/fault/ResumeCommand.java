package turtlelab.labctl.cli.fault;

import picocli.CommandLine.Command;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** {@code labctl resume}. */
@Command(
        name = "resume",
        header = "Resume paused nodes with SIGCONT.",
        description = "Nodes that are not paused are left alone.",
        footer = {"%nExamples:", "  labctl resume turtle2"})
public final class ResumeCommand extends DaemonCommand {

    @Override
    String act(LiveLab lab, NodeSpec node) throws InterruptedException {
        var before = lab.process(node);
        LabProvider.of(lab).node(node).resume();
        return before.map(it -> it.paused() ? "resumed" : "was not paused").orElse("not running");
    }
}
