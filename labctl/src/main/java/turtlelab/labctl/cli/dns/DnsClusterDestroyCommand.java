package turtlelab.labctl.cli.dns;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.dns.DnsCluster;
import turtlelab.labctl.dns.DnsRegistration;
import turtlelab.labctl.dns.StaleRecords;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl dns-cluster destroy}. */
@Command(
        name = "destroy",
        header = "Remove the DNS records, and delete the lab with all keys.",
        description = "Removes the records first, and then those that earlier clusters have left in the domain."
                + " Safe to repeat.",
        footer = {"%nExample:", "  labctl dns-cluster destroy --domain lab.test"})
final class DnsClusterDestroyCommand implements Callable<Integer> {

    private static final String INTERRUPT_HINT = "`labctl dns-cluster destroy` continues.";

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final DnsOptions dns = new DnsOptions();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.find();
        if (lab.isPresent()) {
            var domain = new DnsCluster.Domain(dns.domain(), dns.server(), dns.ttl(), dns::dns);
            try (var progress = run.session().progress(INTERRUPT_HINT)) {
                new DnsCluster(lab.get(), dns.provider(run), domain, progress).destroy();
            }
        } else {
            run.printErr("no lab exists");
        }
        removeStaleRecords();
        return ExitCodes.OK;
    }

    /** Removes stale records of labs that were removed in another way. */
    private void removeStaleRecords() {
        try {
            var registration = new DnsRegistration(dns.domain(), dns.server());
            new StaleRecords(dns.provider(run), registration)
                    .clear()
                    .forEach(name -> run.printErr(name + ": stale records removed"));
        } catch (LabException e) { // the lab itself is already removed
            run.printErr(String.valueOf(e.getMessage()));
        }
    }
}
