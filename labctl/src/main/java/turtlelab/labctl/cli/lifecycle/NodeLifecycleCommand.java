package turtlelab.labctl.cli.lifecycle;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.TimeoutOption;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.ProgressReporter;

/** A base for commands that start or stop all or some nodes, and show each node's progress. */
abstract class NodeLifecycleCommand implements Callable<Integer> {

    private final String interruptHint;

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final TimeoutOption timeout = new TimeoutOption();

    @Parameters(arity = "0..*", paramLabel = "NODE", description = NodeArguments.HELP_OR_ALL)
    private List<String> names = List.of();

    /**
     * Creates the command.
     *
     * @param interruptHint the hint to print on Ctrl-C
     */
    NodeLifecycleCommand(String interruptHint) {
        this.interruptHint = interruptHint;
    }

    @Override
    public final Integer call() throws InterruptedException {
        var lab = options.existing();
        var nodes = new NodeArguments(lab, options.session()).selectOrAll(names);
        prepare(options, lab.spec(), nodes);
        try (var progress = options.session().progress(interruptHint)) {
            options.updateHeap(lab, progress);
            act(lab, nodes, progress, timeout.limit(lab));
        }
        return ExitCodes.OK;
    }

    /** Runs before the progress display, and so may ask the user. */
    void prepare(LabOptions labOptions, LabSpec lab, List<NodeSpec> nodes) {}

    abstract void act(LiveLab lab, List<NodeSpec> nodes, ProgressReporter progress, Duration limit)
            throws InterruptedException;

    final CliSession session() {
        return options.session();
    }

    /** Whether a role has selected nodes. */
    final boolean usesRole(LiveLab lab) {
        return names.stream().anyMatch(new NodeArguments(lab, session()).selector()::isRole);
    }

    /** Prints one line of the result. */
    final void print(String line) {
        session().streams().out().println(line);
    }
}
