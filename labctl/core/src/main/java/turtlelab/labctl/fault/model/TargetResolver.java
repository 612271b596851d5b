package turtlelab.labctl.fault.model;

import java.util.List;
import java.util.stream.Stream;
import turtlelab.common.quorum.Voters;
import turtlelab.labctl.fault.relay.RelayLink;

/**
 * A resolver of roles to nodes and links, which turns a {@link FaultSpec} into a {@link Fault}.
 *
 * @param nodes the lab's nodes, leader first
 * @param clients its named clients
 */
public record TargetResolver(List<String> nodes, List<String> clients) {

    /** The words that select nodes. A node of an earlier release may have one as its name, which then wins. */
    public static final List<String> ROLES = List.of("leader", "follower", "followers", "all", "rest");

    private static final List<String> RAFT_ROLES = List.of("leader", "follower", "followers");
    private static final List<List<String>> ALL = List.of(List.of("all"));

    /** A resolver for a lab without named clients. */
    public TargetResolver(List<String> nodes) {
        this(nodes, List.of());
    }

    /** Whether the word is a role, and not the name of one of these nodes. */
    public static boolean isRole(String word, List<String> nodes) {
        return ROLES.contains(word) && !nodes.contains(word);
    }

    /** Whether one of the words has a meaning only while there is a leader. */
    public static boolean needsLeader(List<String> words, List<String> nodes) {
        return words.stream().anyMatch(it -> RAFT_ROLES.contains(it) && isRole(it, nodes));
    }

    /** The nodes of these names and roles, each once, in the order of the words. */
    public List<String> select(List<String> words) {
        var rest = restOf(words);
        return words.stream().flatMap(it -> expand(it, rest)).distinct().toList();
    }

    /** Throws {@link InvalidFaultException} for a name that is no node, client or role. */
    public void checkNames(FaultSpec spec) {
        if (spec.kind().isClientOutage() && !namesClient(spec)) {
            throw new InvalidFaultException("%s takes a client of `labctl env --client NAME`, and the lab has %s"
                    .formatted(spec.spelling(), clients.isEmpty() ? "none" : String.join(", ", clients)));
        }
        var known = Stream.of(nodes.stream().sorted().toList(), clients, ROLES)
                .flatMap(List::stream)
                .toList();
        spec.groups().stream().flatMap(List::stream).forEach(name -> InvalidFaultException.oneOf("node", name, known));
        if (!namesClient(spec)) {
            return;
        }
        var rest = spec.groups().stream().skip(1).flatMap(List::stream);
        if (!spec.kind().isLinkFault()
                || spec.affectsClients()
                || spec.groups().size() > 2
                || !clients.containsAll(spec.groups().getFirst())
                || rest.anyMatch(clients::contains)) {
            throw new InvalidFaultException(
                    "a client takes network faults, and comes first: `isolate app`, or `delay app / turtle1 100ms`");
        }
    }

    /** Whether the fault is on the connections of named clients. */
    public boolean namesClient(FaultSpec spec) {
        return spec.groups().stream().flatMap(List::stream).anyMatch(clients::contains);
    }

    /** Creates the fault with this ID and start time in milliseconds. */
    public Fault fault(FaultSpec spec, int id, long now) {
        checkNames(spec);
        var groups = groups(spec);
        var links = spec.kind().isLinkFault() ? links(spec, groups) : List.<RelayLink>of();
        if (groups.contains(List.of()) || (spec.kind().isLinkFault() && links.isEmpty())) {
            throw new InvalidFaultException("%s would affect nothing in a lab of %d: name other nodes, or add more"
                    .formatted(spec.describe(spec.groups()), nodes.size()));
        }
        long until = spec.duration().map(it -> now + it.toMillis()).orElse(Fault.FOREVER);
        var targets = spec.kind().isLinkFault() || groups.isEmpty() ? List.<String>of() : groups.getFirst();
        return new Fault(
                id,
                spec.kind(),
                spec.describe(spec.groups().equals(ALL) ? ALL : groups),
                targets,
                links,
                spec.intensity(),
                now,
                until);
    }

    private List<List<String>> groups(FaultSpec spec) {
        int half = nodes.size() / 2;
        var named = spec.groups();
        return switch (spec.kind()) {
            case HALVES -> List.of(nodes.subList(0, half), nodes.subList(half, nodes.size()));
            case BRIDGE -> List.of(nodes.subList(0, half + 1), nodes.subList(half, nodes.size()));
            case RING -> List.of(nodes);
            case PARTITION -> resolved(named.size() == 1 ? List.of(named.getFirst(), restOf(named.getFirst())) : named);
            default -> resolved(named);
        };
    }

    private List<List<String>> resolved(List<List<String>> groups) {
        var rest = restOf(groups.stream().flatMap(List::stream).toList());
        return groups.stream()
                .map(group -> group.stream()
                        .flatMap(it -> expand(it, rest))
                        .distinct()
                        .sorted()
                        .toList())
                .toList();
    }

    private List<String> restOf(List<String> words) {
        var named = words.stream().flatMap(it -> expand(it, List.of())).toList();
        return nodes.stream().filter(it -> !named.contains(it)).toList();
    }

    private Stream<String> expand(String name, List<String> rest) {
        if (nodes.contains(name)) {
            return Stream.of(name);
        }
        return switch (name) {
            case "leader" -> nodes.stream().limit(1);
            case "follower" -> nodes.stream().skip(1).limit(1);
            case "followers" -> nodes.stream().skip(1);
            case "all" -> nodes.stream();
            case "rest" -> rest.stream();
            default -> Stream.of(name);
        };
    }

    /** Direction and client links refer to the first group. */
    private List<RelayLink> links(FaultSpec spec, List<List<String>> groups) {
        var first = groups.getFirst();
        var peers = nodes.stream()
                .flatMap(from -> nodes.stream().filter(to -> !to.equals(from)).map(to -> new RelayLink(from, to)))
                .filter(it -> spec.kind() == FaultKind.RING ? isAcrossTheRing(it) : isBetween(groups, it));
        var callers =
                namesClient(spec) ? first : spec.affectsClients() ? List.of(RelayLink.CLIENTS) : List.<String>of();
        var called = !namesClient(spec) ? first : groups.size() > 1 ? groups.getLast() : nodes;
        var calls = callers.stream()
                .flatMap(from -> called.stream().map(to -> new RelayLink(from, to)))
                .flatMap(it -> Stream.of(it, it.reversed()));
        var direction = spec.options().getOrDefault("one-way", "");
        return Stream.concat(peers, calls)
                .filter(it -> direction.isEmpty() || first.contains(direction.equals("in") ? it.to() : it.from()))
                .toList();
    }

    /** A single group stands for all links of its nodes. */
    private static boolean isBetween(List<List<String>> groups, RelayLink link) {
        var ends = List.of(link.from(), link.to());
        return groups.size() == 1
                ? groups.getFirst().stream().anyMatch(link::touches)
                : groups.stream().flatMap(List::stream).toList().containsAll(ends)
                        && groups.stream().noneMatch(it -> it.containsAll(ends));
    }

    /** Each node keeps just enough neighbours to form a majority. */
    private boolean isAcrossTheRing(RelayLink link) {
        int distance = Math.abs(nodes.indexOf(link.from()) - nodes.indexOf(link.to()));
        return Math.min(distance, nodes.size() - distance) > Voters.quorum(nodes.size()) / 2;
    }
}
