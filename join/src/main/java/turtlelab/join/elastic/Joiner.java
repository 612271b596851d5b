package turtlelab.join.elastic;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Reason;
import turtlelab.join.cluster.Cluster;
import turtlelab.join.cluster.ClusterRefused;
import turtlelab.join.cluster.Member;
import turtlelab.join.cluster.PlainText;
import turtlelab.join.cluster.Probe;
import turtlelab.join.elastic.JoinResult.Kind;
import turtlelab.join.elastic.JoinResult.Refused;
import turtlelab.join.elastic.Source.Listed;
import turtlelab.join.registry.RegistryRefused;
import turtlelab.join.srv.DnsFailure;
import turtlelab.join.tls.Tls;

/**
 * The procedure that decides whether a node bootstraps, resumes or joins a cluster, and adds its member entry for a join. It follows elastic-etcd with its defects fixed: membership is read from the members themselves, and every change passes the quorum guard.
 */
public final class Joiner {
    private static final Duration PATIENCE = Duration.ofSeconds(8);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Source source;
    private final JoinRequest request;
    private final Clock clock;
    private final Journal journal;

    public Joiner(Source source, JoinRequest request, Clock clock, Journal journal) {
        this.source = source;
        this.request = request;
        this.clock = clock;
        this.journal = journal;
    }

    /**
 * Runs the join; blocks on the network, with timeouts.
 */
    public JoinResult run() throws InterruptedException {
        try {
            return decide();
        } catch (IOException e) {
            return new Refused(Kind.DOWN, source.where() + ": " + Reason.of(e));
        } catch (RegistryRefused | DnsFailure | ClusterRefused e) {
            return new Refused(Kind.DOWN, source.where() + ": " + e.getMessage());
        }
    }

    private JoinResult decide()
            throws IOException, RegistryRefused, DnsFailure, ClusterRefused, InterruptedException {
        var size = sizeOfSource();
        var listed = source.list(journal);
        journal.note(source.told(listed.size()) + ofSize(size));
        var sighting = look(listed, size);
        if (sighting.clusters().size() > 1) {
            return new Refused(Kind.USAGE, split(sighting));
        }
        var phase = phase(listed, size, isFounded(sighting, size));
        journal.note("decision: " + told(phase, listed, size, sighting));
        if (phase == Phase.FOUNDING) {
            return new JoinResult.Found(request.own().peerUrls());
        }
        var active = sighting.active();
        if (active.isEmpty()) {
            return request.own().fresh()
                    ? new Refused(Kind.DOWN, nobody(source.where(), listed))
                    : new JoinResult.Resume();
        }
        return join(new Cluster(active, request.limits().probe()), size);
    }

    /**
 * Scans again while some member can be expected to respond soon.
 */
    private Scout.Sighting look(List<Listed> listed, OptionalInt size) throws InterruptedException {
        var scout = new Scout(request.limits(), journal);
        var sighting = scout.look(listed);
        var begin = clock.nanos();
        while (sighting.active().isEmpty()
                && mayWake(sighting, listed, size)
                && clock.since(begin).compareTo(PATIENCE) < 0) {
            clock.pause(PAUSE);
            sighting = scout.look(listed);
        }
        return sighting;
    }

    /**
 * Leaderless members may be in an election, and one that listens without responding may be busy. Treating them as dead would bootstrap a second cluster.
 */
    private boolean mayWake(Scout.Sighting seen, List<Listed> listed, OptionalInt size) {
        var late = seen.late() && request.own().fresh();
        var founded = isFounded(seen, size) || seen.hasRun();
        return (late && phase(listed, size, true) == Phase.EXISTING)
                || (seen.leaderless() && phase(listed, size, founded) == Phase.EXISTING);
    }

    /**
 * Whether the scan shows that the cluster exists. With a discovery size, members start only once all have registered, so any response proves it. Otherwise the first may still be waiting for the others.
 */
    private static boolean isFounded(Scout.Sighting seen, OptionalInt size) {
        return !seen.active().isEmpty() || (seen.leaderless() && size.isPresent());
    }

    private static String nobody(String where, List<Listed> listed) {
        var urls =
                listed.stream()
                        .flatMap(
                                it ->
                                        Stream.concat(
                                                it.peerUrls().stream(), it.clientUrls().stream()));
        var secure = urls.filter(Tls::isWantedBy).findFirst();
        return secure.isPresent()
                ? "no member is reachable without TLS, and %s: %s. A new node cannot join now."
                        .formatted(secure.get(), PlainText.NO_TLS)
                : ("Cluster is down. A new node cannot join now. No member found through %s reports a leader: start the members there")
                        .formatted(where);
    }

    /**
 * Members may still report a leader briefly after quorum is lost; then nothing commits.
 */
    private JoinResult join(Cluster cluster, OptionalInt size) throws InterruptedException {
        try {
            return request.own().fresh()
                    ? new Newcomer(cluster, source, request, clock, journal).join(room(size))
                    : new Returner(cluster, source, request, clock, journal).rejoin();
        } catch (IOException e) {
            return undecided(Reason.of(e));
        } catch (ClusterRefused e) {
            return undecided(String.valueOf(e.getMessage()));
        }
    }

    private static JoinResult undecided(String why) {
        return new Refused(
                Kind.DOWN,
                "Cluster cannot commit changes (%s). A new node cannot join now.".formatted(why));
    }

    private OptionalInt sizeOfSource() throws IOException, RegistryRefused {
        try {
            return source.size();
        } catch (RegistryRefused e) {
            if (request.limits().clusterSize() == JoinRequest.SIZE_OF_URL) {
                throw new RegistryRefused(e.getMessage() + "; pass --cluster-size instead");
            }
            journal.warn(e.getMessage() + ": using --cluster-size");
            return OptionalInt.empty();
        }
    }

    private Phase phase(List<Listed> listed, OptionalInt size, boolean anyActive) {
        if (size.isPresent()) {
            return Phase.of(listed.size(), size.getAsInt(), anyActive);
        }
        var limit = request.limits().clusterSize();
        if (!source.founds()) {
            return Phase.EXISTING;
        }
        return limit > 0
                ? Phase.of(listed.size(), limit, anyActive)
                : anyActive ? Phase.EXISTING : Phase.FOUNDING;
    }

    /**
 * The maximum number of members. An override limits the size but does not decide the phase.
 */
    private int room(OptionalInt size) {
        return switch (request.limits().clusterSize()) {
            case JoinRequest.SIZE_OF_URL -> size.orElse(Integer.MAX_VALUE);
            case JoinRequest.ANY_SIZE -> Integer.MAX_VALUE;
            default -> request.limits().clusterSize();
        };
    }

    private String told(Phase phase, List<Listed> listed, OptionalInt size, Scout.Sighting seen) {
        var active = seen.active().size();
        return switch (phase) {
            case FOUNDING ->
                    "new: %d listed%s, %d of them active: bootstrap the cluster with the others"
                            .formatted(listed.size(), ofSize(size), active);
            case EXISTING ->
                    "existing: %d listed%s, %d of them active"
                            .formatted(listed.size(), ofSize(size), active);
        };
    }

    private static String ofSize(OptionalInt size) {
        return size.isPresent() ? " of " + size.getAsInt() : "";
    }

    private String split(Scout.Sighting sighting) {
        return "%s leads to %d clusters (%s): a node was started too early or points elsewhere"
                .formatted(
                        source.where(),
                        sighting.clusters().size(),
                        sighting.clusters().stream()
                                .map(Long::toHexString)
                                .collect(Collectors.joining(", ")));
    }

    /**
 * Formats all members as an initial cluster, with the joining node under its own name.
 */
    static String initialCluster(List<Member> members, long self, JoinRequest.Own own) {
        return members.stream()
                .map(
                        member ->
                                member.id() == self
                                        ? new Member(
                                                        self,
                                                        own.name(),
                                                        member.peerUrls(),
                                                        List.of(),
                                                        member.learner())
                                                .entry(own.name())
                                        : member.entry(member.hex()))
                .collect(Collectors.joining(","));
    }

    static Probe probe(JoinRequest request, Clock clock) {
        return new Probe(clock, request.limits().probe());
    }
}
