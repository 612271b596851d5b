package turtlelab.labctl.cli.dns;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.IoErrors;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.EndpointsOption;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.dns.DnsSync;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl dns sync}. */
@Command(
        name = "sync",
        header = "Update DNS to match the cluster's membership.",
        description = "DNS is only read when a cluster starts, so etcd does not keep it up to date."
                + " Adds addresses before SRV records; removes SRV records, waits for their TTL,"
                + " then removes addresses. The name server must not store its records in the cluster they point to"
                + " (CoreDNS's etcd, SkyDNS): after an outage neither would find the other.",
        footer = {
            "%nExamples:",
            "  labctl dns sync --domain lab.test",
            "  labctl dns sync --endpoints http://127.0.0.2:2379 --watch"
        })
final class DnsSyncCommand implements Callable<Integer> {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final DnsOptions options = new DnsOptions();

    @Mixin
    private final EndpointsOption endpoints = new EndpointsOption();

    @Option(names = "--watch", description = "Keep syncing until Ctrl-C.")
    private boolean watch;

    @Option(names = "--dry-run", description = "Only print what would be done.")
    private boolean dryRun;

    @Override
    public Integer call() throws InterruptedException {
        var time = run.session().context().time();
        var sync = new DnsSync(options.provider(run), options.domain(), options.ttl(), time);
        if (!watch) {
            syncOnce(sync);
            return ExitCodes.OK;
        }
        var lastError = "";
        while (true) {
            var error = attempt(sync);
            if (!error.isEmpty() && !error.equals(lastError)) {
                run.printErr(error + "; trying again");
            }
            lastError = error;
            time.pause(POLL_INTERVAL);
        }
    }

    /** Syncs once. An outage is returned, not thrown, so that {@code --watch} survives it. */
    private String attempt(DnsSync sync) throws InterruptedException {
        try {
            syncOnce(sync);
            return "";
        } catch (LabException e) {
            if (e.kind() != LabException.Kind.UNAVAILABLE) {
                throw e;
            }
            return String.valueOf(e.getMessage());
        }
    }

    private void syncOnce(DnsSync sync) throws InterruptedException {
        var changes = sync.compare(members());
        changes.added().forEach(it -> run.print("+ " + it.toString().replaceAll("\\s+", " ")));
        changes.removed().forEach(it -> run.print("- " + it.toString().replaceAll("\\s+", " ")));
        if (!dryRun) {
            sync.apply(changes);
        }
        if (!watch && changes.none()) {
            run.printErr("DNS matches the membership");
        }
    }

    private List<RemoteMember> members() {
        var urls = endpoints.orThoseOf(lab);
        if (urls.isEmpty()) {
            throw OptionValues.invalid("no lab exists: specify the cluster with --endpoints");
        }
        try {
            return new GatewayCluster(urls, TIMEOUT).members();
        } catch (IOException e) {
            throw failed(IoErrors.describe(e), e);
        } catch (GatewayException e) {
            throw failed(String.valueOf(e.getMessage()), e);
        }
    }

    private static LabException failed(String why, Exception cause) {
        return new LabException(LabException.Kind.UNAVAILABLE, "cannot list the members: " + why, cause);
    }
}
