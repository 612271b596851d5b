package turtlelab.labctl.cli.dns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.support.DurationConverter;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.dns.DnsReadinessCheck;
import turtlelab.labctl.dns.DnsReadinessCheck.Observer;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl dns wait}. */
@Command(
        name = "wait",
        header = "Wait until every node's own resolver sees all records.",
        description = "Queries from the address of each node of the lab,"
                + " or from those given, since resolvers may differ from this machine's view."
                + " Ready when both services have exactly N targets and each has an address.",
        footer = {
            "%nExamples:",
            "  labctl dns wait --domain lab.test --expect 3",
            "  labctl dns wait --expect 3 --from 127.0.0.2,127.0.0.3 --timeout 60"
        })
final class DnsWaitCommand implements Callable<Integer> {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final DnsOptions options = new DnsOptions();

    @Option(names = "--expect", required = true, paramLabel = "N", description = "Number of SRV targets.")
    private int expect;

    @Option(
            names = "--from",
            split = ",",
            paramLabel = "ADDRESS",
            description = "Query from these addresses of this machine.")
    private List<String> from = List.of();

    @Option(
            names = "--interval",
            paramLabel = "DURATION",
            converter = DurationConverter.WholeSeconds.class,
            description = "Time between queries (default: the TTL, 5s at most).")
    private Optional<Long> interval = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.WholeSeconds.class,
            defaultValue = "600s",
            description = "Give up after this long (default: ${DEFAULT-VALUE}).")
    private long timeout = 600;

    @Override
    public Integer call() throws InterruptedException {
        OptionValues.atLeast(1, "--expect", expect);
        OptionValues.atLeast(1, "--timeout", timeout);
        interval.ifPresent(it -> OptionValues.atLeast(1, "--interval", it));
        var polling = new DnsReadinessCheck.Polling(
                Duration.ofSeconds(timeout), Duration.ofSeconds(interval.orElse(Math.min(5, options.ttl()))));
        var time = run.session().context().time();
        new DnsReadinessCheck(options.domain(), expect, time).run(observers(), polling, run::printErr);
        run.printErr("every resolver sees %d targets".formatted(expect));
        return ExitCodes.OK;
    }

    private List<Observer> observers() {
        var observers = new ArrayList<Observer>();
        for (var address : from) {
            observers.add(new Observer(address, options.dns(Optional.of(address))));
        }
        if (from.isEmpty()) {
            lab.find().ifPresent(live -> observers.addAll(nodes(live)));
        }
        if (observers.isEmpty()) {
            observers.add(new Observer("this machine", options.dns(Optional.empty())));
        }
        return observers;
    }

    private List<Observer> nodes(LiveLab live) {
        return live.spec().nodes().stream()
                .map(node -> Optional.of(live.driver().location(node).address()))
                .map(address -> new Observer(address.get(), options.dns(address)))
                .toList();
    }
}
