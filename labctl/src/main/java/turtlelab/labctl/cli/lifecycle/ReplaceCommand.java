package turtlelab.labctl.cli.lifecycle;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.TimeoutOption;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl replace}. */
@Command(
        name = "replace",
        header = "Replace a member with corrupt or lost data: remove, wipe, add, start.",
        description = "Use this for a member that is corrupt, has lost its disk or no longer starts."
                + " Its data is moved aside, and it rejoins as a learner until it has caught up with the"
                + " others. Refuses when that could cause quorum loss, or when the node could not rejoin.",
        footer = {"%nExample:", "  labctl replace turtle3"})
public final class ReplaceCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final TimeoutOption timeout = new TimeoutOption();

    @Parameters(arity = "1..*", paramLabel = "NODE", description = NodeArguments.HELP)
    private List<String> names = List.of();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        var session = options.session();
        var nodes = new NodeArguments(lab, options.session()).selectOrAll(names);
        var interruptHint = "`labctl replace %s` continues."
                .formatted(nodes.stream().map(NodeSpec::name).collect(Collectors.joining(" ")));
        try (var progress = session.progress(interruptHint)) {
            new LabProvider(lab, progress, timeout.limit(lab)).replace(nodes);
            nodes.forEach(it -> session.streams().out().println(it.name() + " " + lab.endpoint(it)));
        }
        return ExitCodes.OK;
    }
}
