package turtlelab.labctl.cli.dns;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.DurationConverter;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.dns.server.DnsFaults;
import turtlelab.labctl.dns.server.DnsServer;
import turtlelab.labctl.dns.server.DnsZone;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.FaultDaemonProcess;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl dns serve}. */
@Command(
        name = "serve",
        header = "Run an authoritative name server for one domain until Ctrl-C.",
        description = {
            "Serves UDP and TCP. It allows updates (RFC 2136) and zone transfers (AXFR) without a key,"
                    + " so keep it on loopback or in the lab's network.",
            "%nThe fault flags make it slow, stale or lossy; so does `labctl fault` while it runs."
        },
        footer = {
            "%nExamples:",
            "  labctl dns serve",
            "  labctl dns serve --propagation 3s --stale-for 127.0.0.2=30s --drop-every 4"
        })
final class DnsServeCommand implements Callable<Integer> {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Option(
            names = "--domain",
            paramLabel = "DOMAIN",
            defaultValue = "lab.test",
            description = "The domain (default: ${DEFAULT-VALUE}).")
    private String domain = "lab.test";

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            defaultValue = DnsOptions.DEFAULT_SERVER,
            description = "Where to listen (default: ${DEFAULT-VALUE}, or port 8053 if multicast DNS has that port).")
    private String listen = DnsOptions.DEFAULT_SERVER;

    @Option(
            names = "--negative-ttl",
            paramLabel = "DURATION",
            converter = DurationConverter.WholeSeconds.class,
            defaultValue = "5s",
            description = "How long resolvers may cache negative responses.")
    private long negativeTtl = 5;

    @Option(
            names = "--propagation",
            paramLabel = "DURATION",
            defaultValue = "0s",
            description = "Fault: changes become visible after this delay.")
    private String propagation = "0s";

    @Option(
            names = "--stale-for",
            paramLabel = "ADDRESS=DURATION",
            description = "Fault: extra propagation delay for this client.")
    private Map<String, String> staleFor = Map.of();

    @Option(names = "--drop-every", paramLabel = "N", description = "Fault: drop every Nth request.")
    private int dropEvery;

    @Option(
            names = "--delay",
            paramLabel = "DURATION",
            defaultValue = "0s",
            description = "Fault: delay each response by this long.")
    private String delay = "0s";

    @Spec
    private @Nullable CommandSpec command;

    @Override
    public Integer call() throws InterruptedException {
        OptionValues.atLeast(0, "--negative-ttl", negativeTtl);
        OptionValues.atLeast(0, "--drop-every", dropEvery);
        var stale = new HashMap<String, Duration>();
        staleFor.forEach((client, text) -> stale.put(client, OptionValues.duration("--stale-for", text)));
        var faults = new DnsFaults(
                OptionValues.duration("--propagation", propagation),
                stale,
                dropEvery,
                OptionValues.duration("--delay", delay));
        var time = run.session().context().time();
        var zone = new DnsZone(NodeRecords.name(domain), negativeTtl, time);
        var store = new FaultStore(new FaultDaemonProcess(
                LabFolder.beside(run.session().labFile(), run.session().seat())));
        var address = DnsOptions.resolve(Objects.requireNonNull(command), "--listen", listen);
        try (var server = DnsServer.open(
                OptionValues.address("--listen", address), zone, () -> withLabFaults(store, faults), time)) {
            var at = server.address();
            run.print("%s:%d".formatted(at.getAddress().getHostAddress(), at.getPort()));
            run.printErr("serving %s: dig @%s -p %d _etcd-server._tcp.%s SRV"
                    .formatted(domain, at.getAddress().getHostAddress(), at.getPort(), domain));
            run.awaitInterrupt();
        }
        return ExitCodes.OK;
    }

    private static DnsFaults withLabFaults(FaultStore store, DnsFaults own) {
        try {
            return own.combinedWith(store.effective());
        } catch (LabException | UncheckedIOException _) { // the lab is being taken down
            return own;
        }
    }
}
