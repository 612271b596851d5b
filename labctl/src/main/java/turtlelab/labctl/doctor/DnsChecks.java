package turtlelab.labctl.doctor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.labctl.dns.DnsConsistencyCheck;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** Doctor checks that a lab with DNS discovery bootstrapped as a single cluster. */
record DnsChecks(LiveLab lab) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    List<Diagnostic> findings() {
        var first = lab.spec().nodes().getFirst();
        if (lab.folder().recorded().isEmpty() || !lab.isProvisioned(first)) {
            return List.of();
        }
        var settings = lab.conf(first).settings();
        var domain = settings.getOrDefault("ETCD_DISCOVERY_SRV", "");
        if (domain.isEmpty()) {
            return List.of();
        }
        try {
            var dns = dns(settings.getOrDefault("ETCD_DNS_SERVER", ""));
            var findings = new ArrayList<Diagnostic>();
            for (var result : new DnsConsistencyCheck(domain, dns, TIMEOUT).run()) {
                findings.add(
                        result.problem()
                                ? Diagnostic.problem(result.text(), result.cure())
                                : Diagnostic.ok(result.text()));
            }
            return findings;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private static Dns dns(String server) {
        return server.isEmpty()
                ? DnsJavaResolver.system()
                : DnsJavaResolver.at(DnsJavaResolver.server(server), Optional.empty(), TIMEOUT);
    }
}
