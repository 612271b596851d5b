package turtlelab.labctl.cli.dns;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.dns.DnsConsistencyCheck;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl dns check}. */
@Command(
        name = "check",
        header = "Compare the DNS records with the nodes they point to.",
        description = "A domain must point to one cluster and to all of its members. Finds split bootstraps,"
                + " stale and missing records, and nodes that do not respond. Exits with 7 when something is wrong.",
        footer = {"%nExample:", "  labctl dns check --domain lab.test"})
final class DnsCheckCommand implements Callable<Integer> {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final DnsOptions options = new DnsOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        var findings = new DnsConsistencyCheck(options.domain(), options.dns(Optional.empty()), TIMEOUT).run();
        if (json) {
            run.print(Json.write(findings));
        } else {
            findings.forEach(this::print);
        }
        boolean isConsistent = findings.stream().noneMatch(DnsConsistencyCheck.Finding::problem);
        return isConsistent ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private void print(DnsConsistencyCheck.Finding finding) {
        run.print((finding.problem() ? "problem  " : "ok       ") + finding.text());
        if (!finding.cure().isEmpty()) {
            run.print("         fix: " + finding.cure());
        }
    }
}
