package turtlelab.common.membership.auto;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.quorum.Voters;

/**
 * The input of a decision, as one leader sees it at one moment.
 *
 * @param members all members, sorted by ID
 * @param stableFor how long members, their health, volunteers and target size have been unchanged;
 *     a very recent failure may not have been detected yet
 */
public record ReconcileInput(
        AutoClusterState state, List<ObservedMember> members, Duration stableFor, ReconcilePolicy policy) {
    public ReconcileInput {
        members = members.stream()
                .sorted(Comparator.comparingLong(ObservedMember::id))
                .toList();
    }

    /** The voter counts for the quorum guard. */
    public Voters voters() {
        var voters = members.stream().filter(ObservedMember::voter).toList();
        var started = voters.stream().filter(ObservedMember::started).count();
        var healthy = voters.stream().filter(ObservedMember::alive).count();
        return new Voters((int) started, (int) (voters.size() - started), (int) healthy);
    }

    int learners() {
        return (int) members.stream().filter(member -> !member.voter()).count();
    }

    /** The host that was nominated for a member; empty if it was added manually. */
    Optional<String> nominee(ObservedMember member) {
        return state.nominated().entrySet().stream()
                .filter(entry -> !Collections.disjoint(entry.getValue(), member.peerUrls()))
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst();
    }

    /** The volunteer that shares a peer URL with a member. */
    Optional<Volunteer> volunteer(ObservedMember member) {
        return state.volunteers().stream().filter(it -> it.matches(member)).findFirst();
    }

    Optional<ObservedMember> member(Volunteer volunteer) {
        return members.stream().filter(volunteer::matches).findFirst();
    }

    Optional<ObservedMember> member(String host) {
        var urls = state.nominated().getOrDefault(host, List.of());
        return members.stream()
                .filter(member -> !Collections.disjoint(urls, member.peerUrls()))
                .findFirst();
    }

    /** A name for messages: the host, or else the member's ID and peer URLs. */
    public String displayName(ObservedMember member) {
        return nominee(member)
                .or(() -> volunteer(member).map(Volunteer::name))
                .orElse(member.hex() + " at " + String.join(",", member.peerUrls()));
    }

    /** The volunteers that are voting members. */
    List<Volunteer> votingHosts() {
        return state.volunteers().stream()
                .filter(it -> member(it).filter(ObservedMember::voter).isPresent())
                .toList();
    }

    /** The volunteers that could become members now. */
    List<Volunteer> candidates() {
        return state.volunteers().stream()
                .filter(it -> member(it).isEmpty())
                .filter(it -> !state.flags().penalised().contains(it.name()))
                .toList();
    }
}
