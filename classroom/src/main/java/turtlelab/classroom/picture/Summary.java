package turtlelab.classroom.picture;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.classroom.event.Event;
import turtlelab.join.quorum.Voters;

/**
 * A summary of the live view in one or two sentences.
 */
public record Summary(Picture picture) {
    public String text() {
        if (picture.nodes().isEmpty()) {
            return "No lab exists.";
        }
        if (picture.nodes().stream().allMatch(it -> picture.node(it).isEmpty())) {
            return "Nothing is known yet.";
        }
        var leaders = picture.holders(Event.Office.LEADER);
        return switch (leaders.size()) {
            case 0 -> leaderless();
            case 1 -> led(leaders.getFirst());
            default -> contested(leaders);
        };
    }

    private String led(Event.Role leader) {
        var named = Optional.of(leader.name());
        long party =
                picture.partakers().stream()
                        .flatMap(name -> picture.role(name).stream())
                        .filter(it -> it.leader().equals(named))
                        .count();
        var complaint =
                picture.node(leader.name())
                        .filter(it -> it.condition() == Event.Condition.UNHEALTHY)
                        .map(it -> " But " + it.reason() + ".");
        return "%s leads in term %d. %s%s"
                .formatted(
                        leader.name(),
                        leader.term(),
                        sums(party, "is active", "are active"),
                        complaint.orElse(""));
    }

    private static String contested(List<Event.Role> leaders) {
        return leaders.stream()
                .map(it -> "%s (term %d)".formatted(it.name(), it.term()))
                .collect(Collectors.joining(" and ", "", " each claim to be the leader."));
    }

    private String leaderless() {
        long answering = picture.voters().stream().filter(picture::answers).count();
        long unknown =
                picture.voters().stream()
                        .filter(it -> picture.nodes().contains(it))
                        .filter(it -> picture.condition(it) == Event.Condition.UNKNOWN)
                        .count();
        if (answering + unknown < needed()) {
            return "No quorum: writes fail. " + sums(answering, "responds", "respond");
        }
        if (unknown > 0) {
            return "No leader is reachable. " + sums(answering, "responds", "respond");
        }
        return "No leader. "
                + first(Event.Office.CANDIDATE)
                        .map(it -> "%s requests votes in term %d.".formatted(it.name(), it.term()))
                        .or(() -> first(Event.Office.ASKING).map(Summary::asking))
                        .orElse("Waiting for an election timeout.");
    }

    private static String asking(Event.Role role) {
        return role.name() + " starts a pre-vote.";
    }

    private Optional<Event.Role> first(Event.Office office) {
        return picture.holders(office).stream().findFirst();
    }

    private String sums(long count, String one, String many) {
        return "%d of %d %s, %d %s needed for quorum."
                .formatted(
                        count,
                        picture.voters().size(),
                        count == 1 ? one : many,
                        needed(),
                        needed() == 1 ? "is" : "are");
    }

    private int needed() {
        return Voters.quorum(picture.voters().size());
    }
}
