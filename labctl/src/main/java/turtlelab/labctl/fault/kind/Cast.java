package turtlelab.labctl.fault.kind;

import java.util.List;
import java.util.stream.Stream;
import turtlelab.join.quorum.Voters;
import turtlelab.labctl.relay.Link;

/**
 * A resolver of roles to nodes and links, which turns a {@link Wish} into a {@link Fault}.
 * @param nodes the lab's nodes, leader first
 */
public record Cast(List<String> nodes) {

    static final List<String> ROLES = List.of("leader", "follower", "followers", "all", "rest");
    private static final List<List<String>> ALL = List.of(List.of("all"));

    /** Throws {@link Misspoken} for a name that is neither a node nor a role. */
    public void checkNames(Wish wish) {
        var known = Stream.concat(nodes.stream().sorted(), ROLES.stream()).toList();
        wish.groups().stream()
                .flatMap(List::stream)
                .forEach(name -> Misspoken.oneOf("node", name, known));
    }

    /**
 * Creates the fault with this ID and start time in milliseconds.
 */
    public Fault fault(Wish wish, int id, long now) {
        checkNames(wish);
        var groups = groups(wish);
        var links = wish.kind().isOfLinks() ? links(wish, groups) : List.<Link>of();
        if (groups.contains(List.of()) || (wish.kind().isOfLinks() && links.isEmpty())) {
            throw new Misspoken(
                    "%s would affect nothing in a lab of %d: name other nodes, or add more"
                            .formatted(wish.wordsFor(wish.groups()), nodes.size()));
        }
        long until = wish.length().map(it -> now + it.toMillis()).orElse(Fault.FOR_EVER);
        var hit =
                wish.kind().isOfLinks() || groups.isEmpty() ? List.<String>of() : groups.getFirst();
        return new Fault(
                id,
                wish.kind(),
                wish.wordsFor(wish.groups().equals(ALL) ? ALL : groups),
                hit,
                links,
                wish.dose(),
                now,
                until);
    }

    private List<List<String>> groups(Wish wish) {
        int half = nodes.size() / 2;
        var named = wish.groups();
        return switch (wish.kind()) {
            case HALVES -> List.of(nodes.subList(0, half), nodes.subList(half, nodes.size()));
            case BRIDGE -> List.of(nodes.subList(0, half + 1), nodes.subList(half, nodes.size()));
            case RING -> List.of(nodes);
            case PARTITION ->
                    resolved(
                            named.size() == 1 ? List.of(named.getFirst(), List.of("rest")) : named);
            default -> resolved(named);
        };
    }

    private List<List<String>> resolved(List<List<String>> groups) {
        var named =
                groups.stream().flatMap(List::stream).flatMap(it -> meant(it, List.of())).toList();
        var rest = nodes.stream().filter(it -> !named.contains(it)).toList();
        return groups.stream()
                .map(
                        group ->
                                group.stream()
                                        .flatMap(it -> meant(it, rest))
                                        .distinct()
                                        .sorted()
                                        .toList())
                .toList();
    }

    private Stream<String> meant(String name, List<String> rest) {
        return switch (name) {
            case "leader" -> nodes.stream().limit(1);
            case "follower" -> nodes.stream().skip(1).limit(1);
            case "followers" -> nodes.stream().skip(1);
            case "all" -> nodes.stream();
            case "rest" -> rest.stream();
            default -> Stream.of(name);
        };
    }

    /**
 * Direction and client links refer to the first group.
 */
    private List<Link> links(Wish wish, List<List<String>> groups) {
        var first = groups.getFirst();
        var peers =
                nodes.stream()
                        .flatMap(
                                from ->
                                        nodes.stream()
                                                .filter(to -> !to.equals(from))
                                                .map(to -> new Link(from, to)))
                        .filter(
                                it ->
                                        wish.kind() == Kind.RING
                                                ? isAcrossTheRing(it)
                                                : isBetween(groups, it));
        var clients =
                first.stream()
                        .filter(_ -> wish.hitsClients())
                        .map(it -> new Link(Link.CLIENTS, it))
                        .flatMap(it -> Stream.of(it, it.back()));
        var way = wish.options().getOrDefault("one-way", "");
        return Stream.concat(peers, clients)
                .filter(
                        it ->
                                way.isEmpty()
                                        || first.contains(way.equals("in") ? it.to() : it.from()))
                .toList();
    }

    /** A single group stands for all links of its nodes. */
    private static boolean isBetween(List<List<String>> groups, Link link) {
        var ends = List.of(link.from(), link.to());
        return groups.size() == 1
                ? groups.getFirst().stream().anyMatch(link::touches)
                : groups.stream().flatMap(List::stream).toList().containsAll(ends)
                        && groups.stream().noneMatch(it -> it.containsAll(ends));
    }

    /**
 * Each node keeps just enough neighbours to form a majority.
 */
    private boolean isAcrossTheRing(Link link) {
        int apart = Math.abs(nodes.indexOf(link.from()) - nodes.indexOf(link.to()));
        return Math.min(apart, nodes.size() - apart) > Voters.quorum(nodes.size()) / 2;
    }
}
