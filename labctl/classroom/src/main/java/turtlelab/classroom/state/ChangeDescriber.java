package turtlelab.classroom.state;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEvent.Health;
import turtlelab.classroom.event.LabEvent.Moment;
import turtlelab.classroom.event.LabEvent.Topic;

/** A mapper from state changes to timeline entries. */
public record ChangeDescriber(LabViewState before) {
    /** Returns the timeline entries for a new event. */
    public List<Moment> of(LabEvent event) {
        var moments = switch (event) {
            case LabEvent.Node node -> node(node).stream();
            case LabEvent.Role role -> Stream.concat(role(role).stream(), vote(role).stream());
            case LabEvent.Log log -> new LogDescriber(before).describe(log).stream();
            case LabEvent.Cluster cluster -> cluster(cluster).stream();
            case LabEvent.Members(var members, var cluster) when isSameCluster(cluster) -> members(members);
            case LabEvent.Faults(var faults) -> faults(faults);
            case LabEvent.Clock clock
            when Double.compare(clock.rate(), before.rate()) != 0 ->
                Stream.of(moment(Topic.CLOCK, describeRate(clock.rate())));
            default -> Stream.<Moment>empty();
        };
        return moments.toList();
    }

    /** Describes this clock rate. */
    static String describeRate(double rate) {
        if (rate == 0) {
            return "time is stepped manually";
        }
        return rate >= 1 ? "time runs at normal speed" : "time runs %d times slower".formatted(Math.round(1 / rate));
    }

    private Optional<Moment> node(LabEvent.Node node) {
        var was = before.node(node.name()).map(LabEvent.Node::condition);
        if (was.isEmpty() || was.get() == node.condition()) {
            return Optional.empty();
        }
        var text = switch (node.condition()) {
            case STOPPED -> "has stopped";
            case PAUSED -> "is paused";
            case UNKNOWN -> was.get() == Health.STOPPED ? "starts" : "does not respond";
            case HEALTHY -> before.responds(node.name()) ? "" : "responds";
            // In slow motion, the election itself says that there is no leader.
            case UNHEALTHY ->
                before.rate() < 1 && node.reason().endsWith("no leader") ? "" : "cannot serve: " + node.reason();
        };
        return about(Topic.NODE, node.name(), text);
    }

    private Optional<Moment> role(LabEvent.Role role) {
        var was = before.lastRole(role.name());
        if (was.filter(it -> it.role() == role.role() && it.term() == role.term())
                .isPresent()) {
            return Optional.empty();
        }
        var text = switch (role.role()) {
            case LEADER -> "leads in term " + role.term();
            case CANDIDATE -> "requests votes in term " + role.term();
            case ASKING -> "starts a pre-vote";
            case FOLLOWER, LEARNER ->
                was.filter(it -> it.role() == LabEvent.RaftRole.LEADER).isPresent() ? "steps down" : "";
        };
        return about(Topic.ELECTION, role.name(), text);
    }

    /** Only slow motion leaves time to read it. */
    private Optional<Moment> vote(LabEvent.Role role) {
        boolean isNew = before.lastRole(role.name())
                .filter(it -> it.term() != role.term() || !it.vote().equals(role.vote()))
                .isPresent();
        return role.vote()
                .filter(it -> isNew && before.rate() < 1 && !it.equals(role.name()))
                .flatMap(
                        it -> about(Topic.ELECTION, role.name(), "votes for %s in term %d".formatted(it, role.term())));
    }

    private Optional<Moment> cluster(LabEvent.Cluster now) {
        return before.membersCluster()
                .filter(it -> !it.equals(now.id()))
                .map(it -> "has cluster ID %s, not %s".formatted(now.id(), it))
                .flatMap(it -> about(Topic.MEMBERS, now.name(), it));
    }

    /** The member list of another cluster is no change of membership. */
    private boolean isSameCluster(Optional<String> cluster) {
        var known = before.membersCluster();
        return known.isEmpty() || cluster.isEmpty() || known.equals(cluster);
    }

    private Stream<Moment> members(List<LabEvent.Member> now) {
        var then = before.members();
        if (then.isEmpty() || now.isEmpty()) {
            return Stream.empty(); // the first or last poll of a lab
        }
        var gone = then.stream()
                .filter(it -> same(now, it).isEmpty())
                .flatMap(it -> about(Topic.MEMBERS, it.name(), "is removed").stream());
        var changed = now.stream().flatMap(it -> about(Topic.MEMBERS, it.name(), change(it)).stream());
        return Stream.concat(gone, changed);
    }

    private String change(LabEvent.Member member) {
        return same(before.members(), member)
                .map(was -> was.learner() && !member.learner() ? "is promoted to voter" : "")
                .orElse(member.learner() ? "is added as a learner" : "is added as a voter");
    }

    private static Optional<LabEvent.Member> same(List<LabEvent.Member> members, LabEvent.Member one) {
        return members.stream().filter(it -> it.id().equals(one.id())).findFirst();
    }

    private Stream<Moment> faults(List<LabEvent.Fault> now) {
        return Stream.concat(
                only(before.faults(), now).map(it -> moment(Topic.FAULT, "healed: " + it.words())),
                only(now, before.faults()).map(it -> moment(Topic.FAULT, "fault: " + it.words())));
    }

    private static Stream<LabEvent.Fault> only(List<LabEvent.Fault> these, List<LabEvent.Fault> others) {
        return these.stream().filter(it -> others.stream().noneMatch(o -> o.id() == it.id()));
    }

    private static Moment moment(Topic topic, String text) {
        return new Moment(topic, Optional.empty(), text);
    }

    private static Optional<Moment> about(Topic topic, String name, String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(new Moment(topic, Optional.of(name), name + " " + text));
    }
}
