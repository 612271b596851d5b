package turtlelab.classroom.state;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.quorum.Voters;

/** A summary of the live view in one or two sentences. */
public record ViewCaption(LabViewState view) {
    public String text() {
        if (view.nodes().isEmpty()) {
            return "No lab exists.";
        }
        if (view.nodes().stream().allMatch(it -> view.node(it).isEmpty())) {
            return "Nothing is known yet.";
        }
        var clusters = view.clusters();
        if (clusters.size() > 1) {
            return clusters.stream()
                    .map(it -> "%s (%s)".formatted(it.getKey(), String.join(", ", it.getValue())))
                    .collect(Collectors.joining(" and ", clusters.size() + " separate clusters: ", "."));
        }
        var leaders = view.inRole(LabEvent.RaftRole.LEADER);
        return switch (leaders.size()) {
            case 0 -> leaderless();
            case 1 -> led(leaders.getFirst());
            default -> contested(leaders);
        };
    }

    private String led(LabEvent.Role leader) {
        var named = Optional.of(leader.name());
        long active = view.activeVoters().stream()
                .flatMap(name -> view.role(name).stream())
                .filter(it -> it.leader().equals(named))
                .count();
        var problem = view.node(leader.name())
                .filter(it -> it.condition() == LabEvent.Health.UNHEALTHY)
                .map(it -> " But " + it.reason() + ".");
        return "%s leads in term %d. %s%s"
                .formatted(
                        leader.name(),
                        leader.term(),
                        quorumText(active, "is active", "are active"),
                        problem.orElse(""));
    }

    private static String contested(List<LabEvent.Role> leaders) {
        return leaders.stream()
                .map(it -> "%s (term %d)".formatted(it.name(), it.term()))
                .collect(Collectors.joining(" and ", "", " each claim to be the leader."));
    }

    private String leaderless() {
        long responding = view.voters().stream().filter(view::responds).count();
        long unknown = view.voters().stream()
                .filter(it -> view.nodes().contains(it))
                .filter(it -> view.condition(it) == LabEvent.Health.UNKNOWN)
                .count();
        if (responding + unknown < quorum()) {
            return "No quorum: writes fail. " + quorumText(responding, "responds", "respond");
        }
        if (unknown > 0) {
            return "No leader is reachable. " + quorumText(responding, "responds", "respond");
        }
        var candidates = view.inRole(LabEvent.RaftRole.CANDIDATE);
        var rivals = candidates.stream()
                .filter(it -> it.term() == candidates.getFirst().term())
                .map(LabEvent.Role::name)
                .toList();
        if (rivals.size() > 1) {
            return "No leader. %s request votes in term %d."
                    .formatted(
                            String.join(" and ", rivals), candidates.getFirst().term());
        }
        return "No leader. "
                + first(LabEvent.RaftRole.CANDIDATE)
                        .map(it -> "%s requests votes in term %d.".formatted(it.name(), it.term()))
                        .or(() -> first(LabEvent.RaftRole.ASKING).map(ViewCaption::preVote))
                        .orElse("Waiting for an election timeout.");
    }

    private static String preVote(LabEvent.Role role) {
        return role.name() + " starts a pre-vote.";
    }

    private Optional<LabEvent.Role> first(LabEvent.RaftRole raftRole) {
        return view.inRole(raftRole).stream().findFirst();
    }

    private String quorumText(long count, String one, String many) {
        return "%d of %d %s, %d %s needed for quorum."
                .formatted(
                        count, view.voters().size(), count == 1 ? one : many, quorum(), quorum() == 1 ? "is" : "are");
    }

    private int quorum() {
        return Voters.quorum(view.voters().size());
    }
}
