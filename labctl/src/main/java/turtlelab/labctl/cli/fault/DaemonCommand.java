package turtlelab.labctl.cli.fault;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ExitCodes;

/** A base for commands that act on the daemon of each named node, and print the result. */
abstract class DaemonCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(arity = "1..*", paramLabel = "NODE", description = "Names of nodes, or 'leader'.")
    private List<String> names = List.of();

    @Override
    public final Integer call() throws InterruptedException {
        var lab = options.existing();
        for (var node : NodeArguments.named(lab, names)) {
            options.session().streams().err().println(node.name() + ": " + act(lab, node));
        }
        return ExitCodes.OK;
    }

    /** Acts on one node, and returns a word or two for the user. */
    abstract String act(LiveLab lab, NodeSpec node) throws InterruptedException;
}
