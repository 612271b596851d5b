package turtlelab.labctl.lab.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
public record ClusterSplit(String cause, String repair, List<List<NodeSpec>> clusters, boolean sharesClusterId) {

    private static final String RESTORE_AGAIN =
            "save a snapshot of the node whose data you keep, then run `labctl down` and `labctl up --from FILE`."
                    + " To restore by hand, give each node its own --name and --initial-advertise-peer-urls,"
                    + " and all the same --initial-cluster";

    private record Node(NodeSpec spec, NodeStatus status) {

        boolean follows(Node leader) {
            return status.leader() == leader.status.memberId() && status.term() == leader.status.term();
        }
    }

    /**
     * Compares what the nodes report.
     *
     * @param memberLists a node's own member list; asked for only if several nodes lead
     */
    static Optional<ClusterSplit> find(List<NodeReport> reports, Function<NodeSpec, List<RemoteMember>> memberLists) {
        var nodes = new ArrayList<Node>();
        reports.forEach(report -> report.status().ifPresent(it -> nodes.add(new Node(report.node(), it))));
        boolean hasIds = nodes.stream().allMatch(it -> it.status.clusterId() != 0);
        var byId = group(nodes, it -> hasIds ? it.status.clusterId() : 0);
        var clusters = new ArrayList<List<Node>>();
        byId.forEach(sameId -> clusters.addAll(divideByLeader(sameId, memberLists)));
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
        clusters.sort(
                Comparator.comparing((List<Node> it) -> leaders(it).isEmpty()).thenComparingInt(it -> -it.size()));
        var repair = twins.isPresent() ? RESTORE_AGAIN : describeReplacing(clusters);
        return Optional.of(new ClusterSplit(
                cause,
                repair,
                clusters.stream()
                        .map(it -> it.stream().map(Node::spec).toList())
                        .toList(),
                clusters.size() > byId.size()));
    }

    /** The responding nodes outside the main cluster. */
    public List<NodeSpec> outsiders() {
        return clusters.stream().skip(1).flatMap(List::stream).toList();
    }

    @Override
    public String toString() {
        return "%s%nfix: %s".formatted(cause, repair);
    }

    /**
     * A deposed leader may still claim its role. But one cluster never has two leaders with one ID
     * or of one term, nor two that are each followed by a majority of their members.
     */
    private static Collection<List<Node>> divideByLeader(
            List<Node> nodes, Function<NodeSpec, List<RemoteMember>> memberLists) {
        var leaders = leaders(nodes);
        if (leaders.size() < 2) {
            return List.of(nodes);
        }
        var followed = leaders.stream()
                .filter(it -> hasQuorum(it, nodes, memberLists.apply(it.spec)))
                .toList();
        var rivals = new ArrayList<Node>();
        for (var leader : leaders) {
            boolean isRival = leaders.stream()
                    .anyMatch(it -> !it.equals(leader)
                            && (it.status.term() == leader.status.term()
                                    || it.status.memberId() == leader.status.memberId()));
            if (isRival || (followed.size() > 1 && followed.contains(leader))) {
                rivals.add(leader);
            }
        }
        if (rivals.isEmpty()) {
            return List.of(nodes);
        }
        return group(
                nodes,
                node -> rivals.contains(node)
                        ? node
                        : rivals.stream().filter(node::follows).findFirst().orElse(rivals.getFirst()));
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

    private static String describeReplacing(List<List<Node>> clusters) {
        var commands = clusters.stream()
                .skip(1)
                .flatMap(List::stream)
                .map(it -> "`labctl replace %s`".formatted(it.spec.name()));
        return "to keep the cluster of %s, copy the keys that only the others have, then run %s"
                .formatted(names(clusters.getFirst()), commands.collect(Collectors.joining(" and ")));
    }

    private static String names(List<Node> nodes) {
        return nodes.stream().map(it -> it.spec.name()).collect(Collectors.joining(", "));
    }
}
