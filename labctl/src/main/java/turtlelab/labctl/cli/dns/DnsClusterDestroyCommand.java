package turtlelab.labctl.cli.dns;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.cli.open.ThisRun;
import turtlelab.labctl.dns.DnsCluster;
import turtlelab.labctl.dns.Forerunners;
import turtlelab.labctl.dns.Publication;

/** {@code labctl dns-cluster destroy}. */
@Command(
        name = "destroy",
        header = "Remove the DNS records and the lab.",
        description =
                "Removes the records first, and then those that earlier clusters have left in the"
                        + " domain. Safe to repeat.",
        footer = {"%nExample:", "  labctl dns-cluster destroy --domain lab.test"})
final class DnsClusterDestroyCommand implements Callable<Integer> {

    private static final String BROKEN_OFF = "`labctl dns-cluster destroy` continues.";

    @Mixin private final ThisRun run = new ThisRun();
    @Mixin private final LabOptions options = new LabOptions();
    @Mixin private final DnsOptions dns = new DnsOptions();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.ifRaised();
        if (lab.isPresent()) {
            var domain = new DnsCluster.Domain(dns.domain(), dns.server(), dns.ttl(), dns::dns);
            try (var progress = run.session().progress(BROKEN_OFF)) {
                new DnsCluster(lab.get(), dns.provider(run), domain, progress).destroy();
            }
        } else {
            run.tell("no lab exists");
        }
        clear();
        return ExitCodes.OK;
    }

    /**
 * Removes stale records of labs that were removed in another way.
 */
    private void clear() {
        try {
            var publication = new Publication(dns.domain(), dns.server());
            new Forerunners(dns.provider(run), publication)
                    .clear()
                    .forEach(name -> run.tell(name + ": stale records removed"));
        } catch (LabFailure e) { // the lab itself is already removed
            run.tell(String.valueOf(e.getMessage()));
        }
    }
}
