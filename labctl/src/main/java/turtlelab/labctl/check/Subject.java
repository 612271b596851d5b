package turtlelab.labctl.check;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import turtlelab.join.tls.Tls;
import turtlelab.judge.member.GrpcMember;
import turtlelab.judge.member.Member;
import turtlelab.judge.member.Sin;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.fault.kind.Misspoken;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;

/**
 * The cluster to check.
 * @param urls the members' URLs by display name
 * @param lab the lab whose faults are injected and recorded; empty for an external cluster
 */
public record Subject(
        String title, SequencedMap<String, URI> urls, Optional<LiveLab> lab, Tls tls) {

    private static final int MOST_MEMBERS = 15;
    private static final long USUAL_ELECTION_MILLIS = 1000;

    public static Subject of(LiveLab lab) {
        var urls = new LinkedHashMap<String, URI>();
        lab.lab().nodes().forEach(node -> urls.put(node.name(), URI.create(lab.endpoint(node))));
        return new Subject(
                "A lab of %d, %s on %s"
                        .formatted(urls.size(), lab.lab().engine(), lab.lab().driver()),
                urls,
                Optional.of(lab),
                lab.tls(Bearer.ROOT));
    }

    public static Subject at(List<String> endpoints, Tls tls) {
        var urls = new LinkedHashMap<String, URI>();
        endpoints.stream().map(Subject::url).forEach(it -> urls.put(it.getAuthority(), it));
        if (urls.size() > MOST_MEMBERS) {
            throw new Misspoken("--endpoints: name at most " + MOST_MEMBERS);
        }
        return new Subject(
                "The cluster at " + String.join(", ", urls.keySet()), urls, Optional.empty(), tls);
    }

    private static URI url(String text) {
        var wrong =
                new Misspoken(
                        "--endpoints %s: use http://HOST:PORT or https://HOST:PORT"
                                .formatted(text));
        try {
            return Optional.of(new URI(text))
                    .filter(
                            it ->
                                    String.valueOf(it.getScheme()).matches("https?")
                                            && it.getPort() > 0
                                            && it.getPort() < 1 << 16)
                    .orElseThrow(() -> wrong);
        } catch (URISyntaxException _) {
            throw wrong;
        }
    }

    /**
 * The recovery time limit: two election timeouts. It is longer without pre-vote (off by default in etcd 3.4), since a returning member then deposes the leader, possibly several times.
 */
    public Duration recovery() {
        boolean preVotes =
                lab.filter(it -> it.lab().engine() == Engine.TURTLED).isPresent()
                        || setting("ETCD_PRE_VOTE", "false").allMatch("true"::equals);
        long election =
                setting("ETCD_ELECTION_TIMEOUT", String.valueOf(USUAL_ELECTION_MILLIS))
                        .mapToLong(Long::parseLong)
                        .max()
                        .orElse(USUAL_ELECTION_MILLIS);
        return Duration.ofMillis(election * (preVotes ? 2 : 8));
    }

    /**
 * The value of a setting on each node of the lab.
 */
    private Stream<String> setting(String name, String usual) {
        return lab.stream()
                .map(LiveLab::lab)
                .flatMap(
                        it -> it.nodes().stream().map(node -> it.settings().variables(node.name())))
                .map(it -> it.getOrDefault(name, usual));
    }

    /**
 * Creates clients for this key prefix; an anomaly is injected into the first.
 */
    public List<Member> connect(String prefix, Optional<Sin> sin) {
        var patience =
                lab.map(it -> it.driver().patience().dividedBy(2)).orElse(Duration.ofSeconds(1));
        var members = new ArrayList<Member>();
        urls.forEach((name, url) -> members.add(new GrpcMember(name, url, tls, prefix, patience)));
        sin.ifPresent(it -> members.set(0, it.before(members.getFirst())));
        return members;
    }
}
