package turtlelab.common.membership.join;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.InitialClusterFormatter;
import turtlelab.common.client.LivenessProbe;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.discovery.RegistryException;
import turtlelab.common.discovery.dns.DnsLookupException;
import turtlelab.common.membership.join.JoinResult.Kind;
import turtlelab.common.membership.join.JoinResult.Refused;
import turtlelab.common.membership.join.MemberSource.Listed;

/**
 * The procedure that decides whether a node bootstraps, resumes or joins a cluster, and adds its
 * member entry for a join. It follows elastic-etcd with its defects fixed: membership is read from
 * the members themselves, and every change passes the quorum guard.
 */
public final class Joiner {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final MemberSource source;
    private final JoinRequest request;
    private final Clock clock;
    private final JoinJournal journal;

    public Joiner(MemberSource source, JoinRequest request, Clock clock, JoinJournal journal) {
        this.source = source;
        this.request = request;
        this.clock = clock;
        this.journal = journal;
    }

    /** Runs the join; blocks on the network, with timeouts. */
    public JoinResult run() throws InterruptedException {
        try {
            return decide();
        } catch (IOException e) {
            return new Refused(Kind.DOWN, source.description() + ": " + IoErrors.describe(e));
        } catch (RegistryException | DnsLookupException | GatewayException e) {
            return new Refused(Kind.DOWN, source.description() + ": " + e.getMessage());
        }
    }

    private JoinResult decide()
            throws IOException, RegistryException, DnsLookupException, GatewayException, InterruptedException {
        var size = sizeOfSource();
        var listed = source.list(journal);
        journal.note(source.summary(listed.size()) + ofSize(size));
        var scan = locate(listed, size);
        if (scan.clusters().size() > 1) {
            return new Refused(Kind.USAGE, splitMessage(scan));
        }
        var phase = phase(listed, size, clusterExists(scan, size));
        journal.note("decision: " + describe(phase, listed, size, scan));
        if (phase == BootstrapPhase.FOUNDING) {
            return new JoinResult.Bootstrap(request.node().peerUrls());
        }
        var active = scan.active();
        if (active.isEmpty()) {
            return request.node().fresh()
                    ? new Refused(Kind.DOWN, unreachableMessage(source.description(), scan))
                    : new JoinResult.Resume();
        }
        return join(new GatewayCluster(request.client().at(active)), size);
    }

    /** Scans again while some member can be expected to respond soon. */
    private MemberLocator.Scan locate(List<Listed> listed, OptionalInt size) throws InterruptedException {
        var locator = new MemberLocator(request, journal);
        var scan = locator.scan(listed);
        var begin = clock.nanos();
        while (scan.active().isEmpty()
                && mayRespondSoon(scan, listed, size)
                && clock.since(begin).compareTo(TIMEOUT) < 0) {
            clock.pause(POLL_INTERVAL);
            scan = locator.scan(listed);
        }
        return scan;
    }

    /**
     * Leaderless members may be in an election, and one that listens without responding may be
     * busy. Treating them as dead would bootstrap a second cluster.
     */
    private boolean mayRespondSoon(MemberLocator.Scan scan, List<Listed> listed, OptionalInt size) {
        var late = scan.timedOut() && request.node().fresh();
        var exists = clusterExists(scan, size) || scan.hasRun();
        return (late && phase(listed, size, true) == BootstrapPhase.EXISTING)
                || (scan.leaderless() && phase(listed, size, exists) == BootstrapPhase.EXISTING);
    }

    /**
     * Whether the scan shows that the cluster exists. With a discovery size, members start only
     * once all have registered, so any response proves it. Otherwise the first may still be waiting
     * for the others.
     */
    private static boolean clusterExists(MemberLocator.Scan scan, OptionalInt size) {
        return !scan.active().isEmpty()
                || (scan.hasRun() && scan.rejection().isPresent())
                || (scan.leaderless() && size.isPresent());
    }

    private static String unreachableMessage(String where, MemberLocator.Scan scan) {
        return scan.rejection().isPresent()
                ? "%s. A new node cannot join now: check its certificates and login"
                        .formatted(scan.rejection().get())
                : ("Cluster is down. A new node cannot join now."
                                + " No member found through %s reports a leader: start the members there")
                        .formatted(where);
    }

    /** Members may still report a leader briefly after quorum is lost; then nothing commits. */
    private JoinResult join(GatewayCluster cluster, OptionalInt size) throws InterruptedException {
        try {
            return request.node().fresh()
                    ? new FreshJoin(cluster, source, request, clock, journal).join(maxMembers(size))
                    : new Rejoin(cluster, source, request, clock, journal).rejoin();
        } catch (IOException e) {
            return unavailable(IoErrors.describe(e));
        } catch (GatewayException e) {
            return unavailable(String.valueOf(e.getMessage()));
        }
    }

    private static JoinResult unavailable(String why) {
        return new Refused(Kind.DOWN, "Cluster cannot commit changes (%s). A new node cannot join now.".formatted(why));
    }

    private OptionalInt sizeOfSource() throws IOException, RegistryException {
        try {
            return source.size();
        } catch (RegistryException e) {
            if (request.limits().clusterSize() == JoinRequest.SIZE_FROM_DISCOVERY) {
                throw new RegistryException(e.getMessage() + "; pass --cluster-size instead");
            }
            journal.warn(e.getMessage() + ": using --cluster-size");
            return OptionalInt.empty();
        }
    }

    private BootstrapPhase phase(List<Listed> listed, OptionalInt size, boolean anyActive) {
        if (size.isPresent()) {
            return BootstrapPhase.of(listed.size(), size.getAsInt(), anyActive);
        }
        var limit = request.limits().clusterSize();
        if (!source.canBootstrap()) {
            return BootstrapPhase.EXISTING;
        }
        return limit > 0
                ? BootstrapPhase.of(listed.size(), limit, anyActive)
                : anyActive ? BootstrapPhase.EXISTING : BootstrapPhase.FOUNDING;
    }

    /** The maximum number of members. An override limits the size but does not decide the phase. */
    private int maxMembers(OptionalInt size) {
        return switch (request.limits().clusterSize()) {
            case JoinRequest.SIZE_FROM_DISCOVERY -> size.orElse(Integer.MAX_VALUE);
            case JoinRequest.ANY_SIZE -> Integer.MAX_VALUE;
            default -> request.limits().clusterSize();
        };
    }

    private String describe(BootstrapPhase phase, List<Listed> listed, OptionalInt size, MemberLocator.Scan scan) {
        var active = scan.active().size();
        return switch (phase) {
            case FOUNDING ->
                "new: %d listed%s, %d of them active: bootstrap the cluster with the others"
                        .formatted(listed.size(), ofSize(size), active);
            case EXISTING -> "existing: %d listed%s, %d of them active".formatted(listed.size(), ofSize(size), active);
        };
    }

    private static String ofSize(OptionalInt size) {
        return size.isPresent() ? " of " + size.getAsInt() : "";
    }

    private String splitMessage(MemberLocator.Scan scan) {
        return "%s leads to %d clusters (%s): a node was started too early or points elsewhere"
                .formatted(
                        source.description(),
                        scan.clusters().size(),
                        scan.clusters().stream().map(Long::toHexString).collect(Collectors.joining(", ")));
    }

    /** Formats all members as an initial cluster, with the joining node under its own name. */
    static String initialCluster(List<RemoteMember> members, long self, JoinRequest.LocalNode node) {
        return InitialClusterFormatter.format(members, it -> it.id() == self, node.name());
    }

    static LivenessProbe probe(JoinRequest request, Clock clock) {
        return new LivenessProbe(clock, request.client());
    }
}
