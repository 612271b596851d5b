package turtlelab.labctl.cli.lifecycle;

import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.TimeoutOption;
import turtlelab.labctl.dns.DnsRegistration;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl add}. */
@Command(
        name = "add",
        header = "Grow the cluster by one node: member add, create, start.",
        description = "The node takes the addresses after those of the last one."
                + " It joins as a learner and is promoted when it has caught up, so writes never wait for it;"
                + " if it does not start in time it is removed again. Refuses while the cluster is not healthy."
                + " It also finishes an interrupted add,"
                + " and starts a member that `member add` has left at that address."
                + " `labctl compare add` shows what --voter does to a cluster of one.",
        footer = {"%nExamples:", "  labctl add", "  labctl add turtle4 --voter"})
public final class AddCommand implements Callable<Integer> {

    private static final String INTERRUPT_HINT = "The same `labctl add` continues.";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final TimeoutOption timeout = new TimeoutOption();

    @Option(names = "--voter", description = "Add it as a voter: it counts toward the quorum before it runs.")
    private boolean voter;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The new node's name (default: the next free one).")
    private String name = "";

    @Override
    public Integer call() throws InterruptedException {
        if (name.matches("[0-9]+")) {
            throw OptionValues.invalid(
                    "'%s' cannot name a node. `labctl add` adds one node: run it once for each".formatted(name));
        }
        var lab = options.existing();
        var session = options.session();

        try (var progress = session.progress(INTERRUPT_HINT)) {
            var node = new LabProvider(lab, progress, timeout.limit(lab)).add(name, !voter, Duration.ZERO);
            DnsRegistration.of(lab).ifPresent(it -> it.publish(lab, node, progress));
            session.streams().out().println(node.name() + " " + lab.endpoint(node));
        }
        return ExitCodes.OK;
    }
}
