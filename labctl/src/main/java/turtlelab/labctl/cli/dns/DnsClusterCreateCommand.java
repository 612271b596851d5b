package turtlelab.labctl.cli.dns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.DurationConverter;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.cli.support.TimeoutOption;
import turtlelab.labctl.dns.DnsCluster;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeNumbering;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl dns-cluster create}. */
@Command(
        name = "create",
        header = "Create and publish nodes, wait for every resolver, then start them.",
        description = {
            "Each node gets a unique name and three records."
                    + " No daemon starts before every node's own resolver sees all records."
                    + " When a step fails, everything is rolled back, records first.",
            "%n--one-by-one does it wrong on purpose: each node starts before the next is published,"
                    + " and `labctl doctor` names the resulting clusters."
        },
        footer = {
            "%nExamples:",
            "  labctl dns-cluster create --size 3 --domain lab.test",
            "  labctl dns-cluster create --one-by-one ; labctl doctor"
        })
final class DnsClusterCreateCommand implements Callable<Integer> {

    private static final String INTERRUPT_HINT =
            "`labctl down` removes what was created so far, including its DNS records.";

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final DnsOptions dns = new DnsOptions();

    @Mixin
    private final TimeoutOption timeout = new TimeoutOption();

    @Option(names = "--size", paramLabel = "N", defaultValue = "3", description = "Nodes (default: ${DEFAULT-VALUE}).")
    private int size;

    @Option(
            names = "--dns-timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.WholeSeconds.class,
            defaultValue = "600s",
            description = "How long to wait for DNS (default: ${DEFAULT-VALUE}).")
    private long dnsTimeout = 600;

    @Option(names = "--one-by-one", description = "Cause a split bootstrap: publish and start one by one.")
    private boolean oneByOne;

    @Option(
            names = "--rollback",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Remove what was created when a step fails (default).")
    private boolean rollback = true;

    @Override
    public Integer call() throws InterruptedException {
        if (size < 1 || size > 7) {
            throw OptionValues.invalid("--size %d: use 1 to 7".formatted(size));
        }
        if (options.find().isPresent()) {
            throw LabException.refused("a lab already exists here: run `labctl down`, which removes its data");
        }
        var lab = withUniqueNames(options.planned(Optional.of(size)));
        var domain = new DnsCluster.Domain(dns.domain(), dns.server(), dns.ttl(), dns::dns);
        var plan = new DnsCluster.Plan(Duration.ofSeconds(dnsTimeout), timeout.limit(lab), oneByOne, rollback);
        try (var progress = run.session().progress(INTERRUPT_HINT)) {
            new DnsCluster(lab, dns.provider(run), domain, progress).create(plan);
        }
        lab.spec()
                .nodes()
                .forEach(node -> run.print(node.name() + " " + lab.urls(node).client()));
        return ExitCodes.OK;
    }

    /** Assigns unique names, so that a rebuilt cluster never reuses those of an earlier one. */
    private LiveLab withUniqueNames(LiveLab planned) {
        var nodes = new ArrayList<NodeSpec>();
        for (var node : planned.spec().nodes()) {
            nodes.add(node.withName(NodeNumbering.uniqueName()));
        }
        return new LiveLab(
                planned.spec().withNodes(nodes),
                planned.folder(),
                planned.driver(),
                run.session().context());
    }
}
