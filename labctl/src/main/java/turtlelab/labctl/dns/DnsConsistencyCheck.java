package turtlelab.labctl.dns;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.client.PeerPortClient;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.DnsLookupException;

/**
 * A check that compares a domain's DNS records with the membership its nodes report: one domain
 * should point to one cluster, and to all of its members.
 */
public record DnsConsistencyCheck(String domain, Dns dns, Duration timeout) {
    /**
     * A result of the check.
     *
     * @param problem true for an error, false for information
     */
    public record Finding(boolean problem, String text, String cure) {}

    /** The cluster ID and the member list that one member returned on its peer port. */
    private record PeerReport(String url, String cluster, Set<String> peerUrls, String failure) {}

    /** Runs the check. */
    public List<Finding> run() throws InterruptedException {
        var findings = new ArrayList<Finding>();
        var servers = targets("etcd-server", findings);
        targets("etcd-client", findings);
        var clusters = new TreeMap<String, List<PeerReport>>();
        for (var reported : InParallel.map(servers, this::queryPeer)) {
            if (reported.failure().isEmpty()) {
                clusters.computeIfAbsent(reported.cluster(), _ -> new ArrayList<>())
                        .add(reported);
            } else {
                findings.add(new Finding(
                        true,
                        "%s does not respond (%s)".formatted(reported.url(), reported.failure()),
                        "start it, or `labctl dns rm` its records"));
            }
        }
        if (clusters.size() > 1) {
            findings.add(split(clusters));
        } else {
            clusters.values().forEach(reported -> findings.addAll(compare(servers, reported)));
        }
        return findings;
    }

    private Finding split(TreeMap<String, List<PeerReport>> clusters) {
        var parts = new ArrayList<String>();
        clusters.forEach((id, members) -> parts.add(id + " at " + String.join(", ", urls(members))));
        return new Finding(
                true,
                "split bootstrap: %d cluster IDs behind one domain %s: %s"
                        .formatted(clusters.size(), domain, String.join("; ", parts)),
                "a node was started before all records were there:"
                        + " stop the smaller clusters, wipe their data, `labctl dns wait`, start again");
    }

    private static List<String> urls(List<PeerReport> members) {
        return members.stream().map(PeerReport::url).toList();
    }

    private List<Finding> compare(List<String> servers, List<PeerReport> reported) {
        var findings = new ArrayList<Finding>();
        var members = new TreeSet<String>();
        reported.forEach(it -> it.peerUrls().forEach(url -> members.add(normalize(url))));
        var records = new TreeSet<String>();
        servers.forEach(url -> records.add(normalize(url)));
        for (var member : members) {
            if (!records.contains(member)) {
                findings.add(new Finding(true, "the member %s has no record".formatted(member), "labctl dns sync"));
            }
        }
        for (var record : records) {
            if (!members.contains(record) && !members.isEmpty()) {
                findings.add(new Finding(
                        true, "the record of %s is stale: no member is there".formatted(record), "labctl dns sync"));
            }
        }
        if (findings.isEmpty()) {
            findings.add(new Finding(
                    false,
                    "%s leads to one cluster with %d members, all in DNS".formatted(domain, members.size()),
                    ""));
        }
        return findings;
    }

    private List<String> targets(String service, List<Finding> findings) {
        try {
            return dns.targets(service, domain).stream()
                    .map(target -> "http://" + target.hostPort())
                    .toList();
        } catch (DnsLookupException e) {
            var fix = e.missing()
                    ? "labctl dns add NODE ADDRESS"
                    : "start `labctl dns serve`, or name the server with --server";
            findings.add(new Finding(true, String.valueOf(e.getMessage()), fix));
            return List.of();
        }
    }

    private PeerReport queryPeer(String url) {
        try {
            var port = new PeerPortClient(resolved(url), timeout);
            var peerUrls = new HashSet<String>();
            port.members().ifPresent(all -> all.forEach(member -> peerUrls.addAll(member.peerUrls())));
            return new PeerReport(url, port.clusterId(), peerUrls, "");
        } catch (IOException e) {
            return new PeerReport(url, "", Set.of(), IoErrors.describe(e));
        } catch (DnsLookupException e) {
            return new PeerReport(url, "", Set.of(), String.valueOf(e.getMessage()));
        }
    }

    /** Resolves a URL if possible, so that a name and its address compare as equal. */
    private String normalize(String url) {
        try {
            return resolved(url);
        } catch (DnsLookupException _) {
            return url;
        }
    }

    /** The name server of the lab is not the machine's, so names are resolved here. */
    private String resolved(String url) throws DnsLookupException {
        var uri = URI.create(url);
        var address = dns.addresses(UrlAuthority.of(uri).host()).getFirst();
        var host = address.contains(":") ? "[" + address + "]" : address;
        return "http://%s:%d".formatted(host, UrlAuthority.of(uri).port());
    }
}
