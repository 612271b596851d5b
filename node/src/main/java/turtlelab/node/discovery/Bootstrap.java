package turtlelab.node.discovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.MemberIds;
import turtlelab.node.base.QuotationMarks;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.Peer;
import turtlelab.node.discovery.BootstrapDecision.Join;
import turtlelab.node.discovery.BootstrapDecision.NewCluster;
import turtlelab.node.discovery.BootstrapDecision.Refused;
import turtlelab.node.discovery.BootstrapDecision.Restart;
import turtlelab.node.discovery.RemoteCluster.ClusterInfo;
import turtlelab.node.state.MemberTable.MemberInfo;

/**
 * The bootstrap checks that decide how a node starts, in etcd's order. Their only I/O is querying
 * running members and the resolver.
 */
public final class Bootstrap {
    private final RemoteCluster remote;
    private final UrlComparison comparison;

    public Bootstrap(RemoteCluster remote, UrlComparison comparison) {
        this.remote = remote;
        this.comparison = comparison;
    }

    /**
     * Decides how to start.
     *
     * @param stored the identity from an earlier start, which overrides the flags
     */
    public BootstrapDecision decide(BootstrapFlags flags, Optional<NodeIdentity> stored) {
        if (stored.isPresent()) {
            return new Restart(stored.get());
        }
        InitialCluster cluster;
        try {
            cluster = InitialCluster.parse(flags.list().text());
        } catch (IllegalArgumentException e) {
            return new Refused("error setting up initial cluster: "
                    + QuotationMarks.explain(flags.list().text(), String.valueOf(e.getMessage())));
        }
        var own = cluster.find(flags.name()).orElse(null);
        if (own == null) {
            return new Refused(QuotationMarks.explain(flags.name(), unknown(flags.name())));
        }
        if (flags.existing()) {
            return cluster.hasDuplicateUrl() ? duplicate(cluster) : join(flags, cluster);
        }
        var difference = comparison.difference(flags.advertisedPeerUrls(), own);
        if (difference.isPresent()) {
            return new Refused(missing(flags, own, difference.get()));
        }
        return cluster.hasDuplicateUrl() ? duplicate(cluster) : newCluster(flags, cluster);
    }

    private static String unknown(String name) {
        return "couldn't find local name \"%s\" in the initial cluster configuration".formatted(name);
    }

    private static Refused duplicate(InitialCluster cluster) {
        return new Refused("initial cluster " + cluster + " has duplicate url");
    }

    private static String missing(BootstrapFlags flags, UrlSet own, String difference) {
        var advertised = flags.advertisedPeerUrls().texts();
        var listed = new ArrayList<>(own.texts());
        listed.removeAll(advertised);
        if (listed.isEmpty()) {
            var unlisted = new ArrayList<>(advertised);
            unlisted.removeAll(own.texts());
            return "--initial-advertise-peer-urls has %s but missing from --initial-cluster=%s (%s)"
                    .formatted(String.join(",", unlisted), named(flags.name(), own.texts()), difference);
        }
        return "--initial-cluster has %s but missing from --initial-advertise-peer-urls=%s (%s)"
                .formatted(named(flags.name(), listed), String.join(",", advertised), difference);
    }

    private static String named(String name, List<String> urls) {
        return String.join(",", urls.stream().map(url -> name + "=" + url).toList());
    }

    private BootstrapDecision newCluster(BootstrapFlags flags, InitialCluster cluster) {
        var ids = new HashMap<String, MemberId>();
        var initialMembers = new ArrayList<Peer>();
        cluster.members().forEach((name, urls) -> {
            var id = MemberIds.forBootstrap(urls, flags.list().token());
            ids.put(name, id);
            initialMembers.add(new Peer(id, urls.texts(), false));
        });
        initialMembers.sort((a, b) -> a.id().compareTo(b.id()));
        var self = ids.getOrDefault(flags.name(), MemberId.NONE);
        if (remote.fetchFirst(others(flags, cluster))
                .filter(it -> it.hasStarted(self))
                .isPresent()) {
            return new Refused(alreadyBootstrapped(self, flags));
        }
        var id = MemberIds.cluster(ids.values());
        return new NewCluster(new NodeIdentity(id, self, flags.name(), initialMembers));
    }

    /** A wiped node must not vote under its old identity. */
    private static String alreadyBootstrapped(MemberId self, BootstrapFlags flags) {
        return """
        member %1$s has already been bootstrapped
        The cluster knows this member as started, but its data dir is empty here: it has \
        lost its votes and cannot safely rejoin under the same ID. To bring it back as \
        a new member, run against another member
          etcdctl member remove %1$s
          etcdctl member add %2$s --peer-urls=%3$s
        and start it again with --initial-cluster-state existing.\
        """.formatted(self.hex(), flags.name(), flags.advertisedPeerUrls());
    }

    private BootstrapDecision join(BootstrapFlags flags, InitialCluster cluster) {
        var others = others(flags, cluster);
        var info = remote.fetchFirst(others).orElse(null);
        if (info == null) {
            return new Refused(noResponse(others));
        }
        var check = MemberListCheck.of(info.members(), cluster, comparison);
        return check.difference()
                .map(it -> joinViaAnyMember(flags, cluster).orElse(new Refused(it)))
                .orElseGet(() -> join(flags, info, check.find(flags.name())));
    }

    /**
     * Queries all members, since the first to respond may not have applied the member add yet. One
     * that matches the list may also be stale, so this node is rejected if any member has seen it
     * run.
     */
    private Optional<BootstrapDecision> joinViaAnyMember(BootstrapFlags flags, InitialCluster cluster) {
        var infos = remote.fetchAll(others(flags, cluster));
        for (var info : infos) {
            var check = MemberListCheck.of(info.members(), cluster, comparison);
            if (check.difference().isEmpty()) {
                var self = check.find(flags.name());
                return Optional.of(
                        infos.stream().anyMatch(it -> it.hasStarted(self.id()))
                                ? new Refused(alreadyBootstrapped(self.id(), flags))
                                : join(flags, info, self));
            }
        }
        return Optional.empty();
    }

    private static String noResponse(List<HttpUrl> others) {
        var urls = String.join(", ", others.stream().map(HttpUrl::toString).toList());
        return (urls.isEmpty() ? "--initial-cluster lists no other member" : "no response from " + urls)
                + " (cannot fetch cluster info from peer urls:"
                + " could not retrieve cluster information from the given URLs)";
    }

    private static BootstrapDecision join(BootstrapFlags flags, ClusterInfo info, MemberInfo self) {
        for (var other : info.members()) {
            if (!other.id().equals(self.id()) && other.name().equals(flags.name())) {
                return new Refused(nameTaken(flags.name(), other.id()));
            }
        }
        return self.clientUrls().isEmpty()
                ? new Join(new NodeIdentity(info.cluster(), self.id(), flags.name(), List.of()))
                : new Refused(alreadyBootstrapped(self.id(), flags));
    }

    /** Names must be unique, because member lists merge entries with the same name. */
    private static String nameTaken(String name, MemberId other) {
        return ("the name %1$s belongs to member %2$s: start with another --name,"
                        + " or first run `etcdctl member remove %2$s` against another member")
                .formatted(name, other.hex());
    }

    private static List<HttpUrl> others(BootstrapFlags flags, InitialCluster cluster) {
        return cluster.members().entrySet().stream()
                .filter(member -> !member.getKey().equals(flags.name()))
                .flatMap(member -> member.getValue().urls().stream())
                .toList();
    }
}
