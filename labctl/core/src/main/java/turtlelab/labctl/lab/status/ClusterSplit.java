package turtlelab.labctl.lab.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.quorum.Voters;
import turtlelab.drivers.api.NodeSpec;

/**
 * The evidence that nodes do not form one cluster. Cluster IDs alone do not tell: they derive from
 * flags and survive the recovery procedures, so separate clusters often share one.
 *
 * @param clusters the responding nodes; first the main cluster, the largest that has a leader
 */
public record ClusterSplit(
        String cause, boolean sharesMemberId, List<List<NodeSpec>> clusters, boolean sharesClusterId) {

    private static final Comparator<List<Node>> MAIN_CLUSTER_FIRST =
            Comparator.comparing((List<Node> it) -> leaders(it).isEmpty()).thenComparingInt(it -> -it.size());

    /** A responding node. Its member list is fetched only if several nodes lead. */
    record Node(String name, NodeStatus status, Supplier<List<RemoteMember>> members) {

        boolean follows(Node leader) {
            return status.leader() == leader.status.memberId() && status.term() == leader.status.term();
        }

        boolean sharesTermOrId(Node other) {
            return !equals(other)
                    && (status.term() == other.status.term() || status.memberId() == other.status.memberId());
        }

        /** The leader whose cluster it belongs to; the first one if it follows none of them. */
        Node leaderAmong(List<Node> leaders) {
            if (leaders.contains(this)) {
                return this;
            }
            return leaders.stream().filter(this::follows).findFirst().orElse(leaders.getFirst());
        }
    }

    /**
     * Compares what the nodes report.
     *
     * @param memberLists a node's own member list; asked for only if several nodes lead
     */
    static Optional<ClusterSplit> find(List<NodeReport> reports, Function<NodeSpec, List<RemoteMember>> memberLists) {
        var nodes = new ArrayList<Node>();
        var specs = new HashMap<String, NodeSpec>();
        for (var report : reports) {
            var spec = report.node();
            specs.put(spec.name(), spec);
            report.status().ifPresent(it -> nodes.add(new Node(spec.name(), it, () -> memberLists.apply(spec))));
        }
        var byId = groupByClusterId(nodes);
        var clusters = divide(nodes);
        var twins = group(nodes, it -> it.status.memberId()).stream()
                .filter(it -> it.size() > 1)
                .findFirst();
        if (clusters.size() < 2 && twins.isEmpty()) {
            return Optional.empty();
        }
        var causes = new ArrayList<String>();
        if (byId.size() > 1) {
            causes.add(describeIds(byId));
        }
        twins.ifPresent(it -> causes.add(describeTwins(it)));
        var cause = causes.isEmpty() ? describeLeaders(clusters) : String.join(". ", causes);
        clusters.sort(MAIN_CLUSTER_FIRST);

        var clusterSpecs = new ArrayList<List<NodeSpec>>();
        for (var cluster : clusters) {
            clusterSpecs.add(cluster.stream()
                    .map(it -> Objects.requireNonNull(specs.get(it.name)))
                    .toList());
        }
        return Optional.of(
                new ClusterSplit(cause, twins.isPresent(), List.copyOf(clusterSpecs), clusters.size() > byId.size()));
    }

    /** How many of these nodes are outside the main cluster. */
    static int countOutsiders(List<Node> nodes) {
        var main = divide(nodes).stream().min(MAIN_CLUSTER_FIRST).orElse(List.of());
        return nodes.size() - main.size();
    }

    private static List<List<Node>> divide(List<Node> nodes) {
        var clusters = new ArrayList<List<Node>>();
        for (var sameId : groupByClusterId(nodes)) {
            clusters.addAll(divideByLeader(sameId));
        }
        return clusters;
    }

    private static Collection<List<Node>> groupByClusterId(List<Node> nodes) {
        boolean hasIds = nodes.stream().allMatch(it -> it.status.clusterId() != 0);
        return group(nodes, it -> hasIds ? it.status.clusterId() : 0);
    }

    /** The responding nodes outside the main cluster. */
    public List<NodeSpec> outsiders() {
        return clusters.stream().skip(1).flatMap(List::stream).toList();
    }

    /**
     * A deposed leader may still claim its role. But one cluster never has two leaders with one ID
     * or of one term, nor two that are each followed by a majority of their members.
     */
    private static Collection<List<Node>> divideByLeader(List<Node> nodes) {
        var leaders = leaders(nodes);
        if (leaders.size() < 2) {
            return List.of(nodes);
        }
        var followed = leaders.stream()
                .filter(it -> hasQuorum(it, nodes, it.members.get()))
                .toList();
        var rivals = new ArrayList<Node>();
        for (var leader : leaders) {
            boolean isRival = leaders.stream().anyMatch(leader::sharesTermOrId);
            if (isRival || (followed.size() > 1 && followed.contains(leader))) {
                rivals.add(leader);
            }
        }
        if (rivals.isEmpty()) {
            return List.of(nodes);
        }
        return group(nodes, node -> node.leaderAmong(rivals));
    }

    private static boolean hasQuorum(Node leader, List<Node> nodes, List<RemoteMember> members) {
        var voters = members.stream()
                .filter(it -> !it.learner())
                .map(RemoteMember::id)
                .toList();
        long following = nodes.stream()
                .filter(it -> it.follows(leader))
                .map(it -> it.status.memberId())
                .distinct()
                .filter(voters::contains)
                .count();
        return following >= Voters.quorum(voters.size());
    }

    private static List<Node> leaders(List<Node> nodes) {
        return nodes.stream().filter(it -> it.status.isLeader()).toList();
    }

    private static Collection<List<Node>> group(List<Node> nodes, Function<Node, Object> key) {
        return nodes.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static String describeIds(Collection<List<Node>> byId) {
        var parts = byId.stream()
                .map(it -> "%x on %s".formatted(it.getFirst().status.clusterId(), names(it)));
        return "%d cluster IDs, so these are separate clusters: %s"
                .formatted(byId.size(), parts.collect(Collectors.joining("; ")));
    }

    private static String describeTwins(List<Node> twins) {
        return "%s have the same member ID, %x, so they do not form one cluster"
                .formatted(names(twins), twins.getFirst().status.memberId());
    }

    private static String describeLeaders(List<List<Node>> clusters) {
        var leaders = clusters.stream().map(it -> leaders(it).getFirst()).toList();
        var terms = leaders.stream().map(it -> it.status.term()).distinct().toList();
        return "%s %s, so these are separate clusters: %s"
                .formatted(
                        names(leaders),
                        terms.size() == 1
                                ? "each lead in term " + terms.getFirst()
                                : "each lead a different member list",
                        clusters.stream().map(ClusterSplit::names).collect(Collectors.joining("; ")));
    }

    private static String names(List<Node> nodes) {
        return nodes.stream().map(it -> it.name).collect(Collectors.joining(", "));
    }
}
