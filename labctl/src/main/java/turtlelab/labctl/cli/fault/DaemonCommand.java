package turtlelab.labctl.cli.fault;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ExitCodes;

/** A base for commands that act on the daemon of each named node, and print the result. */
abstract class DaemonCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Override
    public final Integer call() throws InterruptedException {
        var lab = options.existing();
        for (var node : new NodeArguments(lab, options.session()).selectOrAll(names())) {
            options.session().streams().err().println(node.name() + ": " + act(lab, node));
        }
        describeRest(lab).forEach(options.session().streams().err()::println);
        return ExitCodes.OK;
    }

    /** The arguments that select the nodes. */
    abstract List<String> names();

    /** What the user should know about the other nodes afterwards. */
    List<String> describeRest(LiveLab lab) throws InterruptedException {
        return List.of();
    }

    /** Acts on one node, and returns a word or two for the user. */
    abstract String act(LiveLab lab, NodeSpec node) throws InterruptedException;
}
