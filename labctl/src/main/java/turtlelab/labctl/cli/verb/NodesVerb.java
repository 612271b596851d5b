package turtlelab.labctl.cli.verb;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.cli.open.Nodes;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.cli.open.Within;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.Progress;

/**
 * A base for commands that start or stop all or some nodes, and show each node's progress.
 */
abstract class NodesVerb implements Callable<Integer> {

    private final String ifBrokenOff;

    @Mixin private final LabOptions options = new LabOptions();
    @Mixin private final Within within = new Within();

    @Parameters(
            arity = "0..*",
            paramLabel = "NODE",
            description = "Names of nodes, or 'leader'; all when none is named.")
    private List<String> names = List.of();

    /**
 * Creates the command.
 * @param ifBrokenOff the hint to print on Ctrl-C
 */
    NodesVerb(String ifBrokenOff) {
        this.ifBrokenOff = ifBrokenOff;
    }

    @Override
    public final Integer call() throws InterruptedException {
        var lab = options.raised();
        var nodes = Nodes.named(lab, names);
        try (var progress = options.session().progress(ifBrokenOff)) {
            act(lab, nodes, progress, within.limit(lab));
        }
        return ExitCodes.OK;
    }

    abstract void act(LiveLab lab, List<NodeSpec> nodes, Progress progress, Duration limit)
            throws InterruptedException;

    final Session session() {
        return options.session();
    }

    /** Prints one line of the result. */
    final void print(String line) {
        session().streams().out().println(line);
    }
}
