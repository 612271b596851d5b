package turtlelab.labctl.cli.lifecycle;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.TimeoutOption;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl replace}. */
@Command(
        name = "replace",
        header = "Replace a member with corrupt or lost data: remove, wipe, add, start.",
        description = "For a member that `labctl status` reports as corrupt,"
                + " that has lost its disk or no longer starts. Its data is wiped, and it rejoins as a learner"
                + " until it has caught up with the others. Refuses when that could cause quorum loss.",
        footer = {"%nExample:", "  labctl replace turtle3"})
public final class ReplaceCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final TimeoutOption timeout = new TimeoutOption();

    @Parameters(paramLabel = "NODE", description = "The node to replace, or 'leader'.")
    private String name = "";

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        var session = options.session();
        var node = NodeArguments.named(lab, name);
        var interruptHint = "`labctl replace %s` continues.".formatted(node.name());
        try (var progress = session.progress(interruptHint)) {
            new LabProvider(lab, progress, timeout.limit(lab)).replace(node);
            session.streams().out().println(node.name() + " " + lab.endpoint(node));
        }
        return ExitCodes.OK;
    }
}
