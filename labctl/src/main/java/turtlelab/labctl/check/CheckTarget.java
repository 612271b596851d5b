package turtlelab.labctl.check;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.client.GrpcCheckClient;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.Login;
import turtlelab.common.tls.Tls;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.fault.model.InvalidFaultException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabDescription;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.setting.EtcdFeature;

/**
 * The cluster to check.
 *
 * @param urls the members' URLs by display name
 * @param lab the lab whose faults are injected and recorded; empty for an external cluster
 */
public record CheckTarget(String title, SequencedMap<String, URI> urls, Optional<LiveLab> lab, Tls tls) {

    private static final int MAX_MEMBERS = 15;
    private static final long DEFAULT_ELECTION_MILLIS = 1000;

    /**
     * The voters among the lab's nodes. A removed node has no data to compare, and a learner serves no client.
     *
     * @throws LabException if no node runs, or another cluster could get the requests
     */
    public static CheckTarget of(LiveLab lab) throws InterruptedException {

        new ClusterProbe(lab).requireOwnEndpoints();
        var status = new ClusterProbe(lab).settle();
        // A machine of another lab may have the address of one that is down.
        boolean hasStranger = status.reports().stream()
                .anyMatch(it -> it.hasLostMachine()
                        && lab.client(it.node()).status().toOptional().isPresent());
        if (!status.hasRunningNode() || hasStranger) {
            throw LabException.refused(LabProvider.of(lab).diagnose(status).explain("the lab cannot be checked"));
        }
        var urls = new LinkedHashMap<String, URI>();
        for (var report : status.memberNodes()) {
            if (status.member(report.node()).map(MemberReport::isVoter).orElse(true)) {
                urls.put(report.node().name(), URI.create(lab.endpoint(report.node())));
            }
        }
        var others = status.otherMembers().isEmpty()
                ? ""
                : "; not checked: member "
                        + status.otherMembers().stream().map(MemberReport::name).collect(Collectors.joining(", "));
        return new CheckTarget(
                "A lab of %d, %s%s".formatted(urls.size(), LabDescription.of(lab), others),
                urls,
                Optional.of(lab),
                lab.tls(CertSubject.ROOT));
    }

    public static CheckTarget at(List<String> endpoints, Tls tls) {
        var urls = new LinkedHashMap<String, URI>();
        endpoints.stream().map(CheckTarget::url).forEach(it -> urls.put(it.getAuthority(), it));
        if (urls.size() > MAX_MEMBERS) {
            throw new InvalidFaultException("--endpoints: name at most " + MAX_MEMBERS);
        }
        return new CheckTarget("The cluster at " + String.join(", ", urls.keySet()), urls, Optional.empty(), tls);
    }

    private static URI url(String text) {
        var invalid =
                new InvalidFaultException("--endpoints %s: use http://HOST:PORT or https://HOST:PORT".formatted(text));
        try {
            return Optional.of(new URI(text))
                    .filter(it -> String.valueOf(it.getScheme()).matches("https?")
                            && UrlAuthority.of(it).port() > 0
                            && UrlAuthority.of(it).port() < 1 << 16)
                    .orElseThrow(() -> invalid);
        } catch (URISyntaxException _) {
            throw invalid;
        }
    }

    /**
     * The recovery time limit: two election timeouts. It is longer without pre-vote (off by default
     * in etcd 3.4), since a returning member then deposes the leader, possibly several times.
     */
    public Duration recovery() {
        boolean preVotes =
                lab.stream().allMatch(it -> it.spec().nodes().stream().allMatch(node -> preVotes(it, node)));
        long election = setting("ETCD_ELECTION_TIMEOUT", String.valueOf(DEFAULT_ELECTION_MILLIS))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(DEFAULT_ELECTION_MILLIS);
        return Duration.ofMillis(election * (preVotes ? 2 : 8));
    }

    private static boolean preVotes(LiveLab lab, NodeSpec node) {
        var given = lab.spec().settings().variables(node.name()).get("ETCD_PRE_VOTE");
        return lab.engine()
                .etcd(node)
                .map(it -> given == null ? it.has(EtcdFeature.PRE_VOTE_BY_DEFAULT) : given.equals("true"))
                .orElse(true);
    }

    /** The value of a setting on each node of the lab. */
    private Stream<String> setting(String name, String fallback) {
        return lab.stream()
                .map(LiveLab::spec)
                .flatMap(it -> it.nodes().stream().map(node -> it.settings().variables(node.name())))
                .map(it -> it.getOrDefault(name, fallback));
    }

    /** A warning if an external cluster has more members than there are endpoints. */
    public Optional<String> missingMembers(String login) {
        var config = ClientConfig.of(List.of(urls.firstEntry().getValue().toString()), Duration.ofSeconds(2))
                .with(ClientCredentials.of(tls, Login.parse(login)));
        return lab.isPresent()
                ? Optional.empty()
                : new NodeClient(config)
                        .members()
                        .toOptional()
                        .map(List::size)
                        .filter(it -> it > urls.size())
                        .map(it -> "Warning: --endpoints names %d of %d members, so the others are not checked."
                                .formatted(urls.size(), it));
    }

    /** Creates clients for this key prefix. */
    public List<CheckClient> connect(String prefix, String login) {
        var credentials = ClientCredentials.of(tls, Login.parse(login));
        var timeout = lab.map(it -> it.driver().requestTimeout().dividedBy(2)).orElse(Duration.ofSeconds(1));
        var members = new ArrayList<CheckClient>();
        urls.forEach((name, url) -> members.add(new GrpcCheckClient(
                name, ClientConfig.of(List.of(url.toString()), timeout).with(credentials), prefix)));
        return members;
    }
}
