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
import turtlelab.labctl.dns.DnsRegistration;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl remove}. */
@Command(
        name = "remove",
        header = "Shrink the cluster by a node: member remove, stop, delete.",
        description =
                "A leader first hands over the leadership. The node leaves the lab, its endpoints and its DNS records."
                        + " Its data is kept in the lab's folder until `labctl down`,"
                        + " and its container or machine is destroyed."
                        + " Refuses when that could cause quorum loss."
                        + " It also finishes an interrupted removal, or one that `member remove` has begun.",
        footer = {"%nExamples:", "  labctl remove turtle3", "  labctl remove leader"})
public final class RemoveCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(arity = "1..*", paramLabel = "NODE", description = "Names of nodes, or leader, follower, followers.")
    private List<String> names = List.of();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        var session = options.session();
        var nodes = new NodeArguments(lab, session).selectOrAll(names);
        var dns = DnsRegistration.of(lab);
        var interruptHint = "`labctl remove %s` continues."
                .formatted(nodes.stream().map(NodeSpec::name).collect(Collectors.joining(" ")));
        try (var progress = session.progress(interruptHint)) {
            LabProvider.of(lab, progress).remove(nodes, node -> dns.ifPresent(it -> it.unpublish(lab, node, progress)));
        }
        session.streams().out().println("endpoints: " + lab.endpoints());
        return ExitCodes.OK;
    }
}
