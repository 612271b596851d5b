package turtlelab.common.membership.auto;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import turtlelab.common.membership.auto.ReconcileStep.Cause;
import turtlelab.common.membership.auto.ReconcileStep.Remove;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;

/**
 * The logic of automatic clustering: a pure function from the current state to the next step. It is
 * level-triggered, so every leader reaches the same decision regardless of missed events or a
 * predecessor's unfinished work. It takes one step at a time and consults the quorum guard before
 * every membership change.
 *
 * <p>It first completes or undoes a pending change, then removes dead and leaving members, then
 * adjusts the size: up through learners, down one member at a time.
 */
public final class Reconciler {
    private final ReconcileInput input;

    private Reconciler(ReconcileInput input) {
        this.input = input;
    }

    /** The next step. */
    public static ReconcileDecision decide(ReconcileInput input) {
        return new Reconciler(input).decide();
    }

    private ReconcileDecision decide() {
        if (input.state().paused().isPresent()) {
            return ReconcileDecision.hold("paused: " + input.state().paused().get());
        }
        if (input.state().size().key().isEmpty()) {
            return ReconcileDecision.hold("no target size is set");
        }
        if (!input.voters().hasQuorum()) {
            return ReconcileDecision.hold(input.voters() + ": the quorum is lost, membership cannot change");
        }
        return acceptSize()
                .or(this::finish)
                .or(this::forget)
                .or(this::removeDeparted)
                .or(this::resize)
                .orElseGet(() -> ReconcileDecision.of(new ReconcileStep.Settled(), settled()));
    }

    private Optional<ReconcileDecision> acceptSize() {
        var size = input.state().size();
        return size.isPending()
                ? Optional.of(ReconcileDecision.of(
                        new ReconcileStep.AcceptSize(size.wanted()), "%s says %d".formatted(size.key(), size.wanted())))
                : Optional.empty();
    }

    /** A pending member blocks all other changes until it is promoted or withdrawn. */
    private Optional<ReconcileDecision> finish() {
        return input.members().stream()
                .filter(ObservedMember::pending)
                .findFirst()
                .map(this::finish);
    }

    private ReconcileDecision finish(ObservedMember member) {
        var host = input.nominee(member).orElse(null);
        if (host == null) {
            return ReconcileDecision.hold("%s was added manually and is a learner or is unstarted: promote or remove it"
                    .formatted(input.displayName(member)));
        }
        if (input.volunteer(member).isEmpty()) {
            return withdraw(member, host, "%s has deregistered");
        }
        if (!member.voter() && member.started() && member.alive() && member.caughtUp()) {
            return guarded(
                    new ReconcileStep.Promote(member, host),
                    host + " has caught up",
                    QuorumGuard.promote(input.voters()));
        }
        return input.state().flags().starting().contains(host)
                ? ReconcileDecision.hold("waiting for %s to start and catch up".formatted(host))
                : withdraw(member, host, "%s was nominated but not promoted in time");
    }

    /** A learner does not count towards the quorum, so removing it is always safe. */
    private ReconcileDecision withdraw(ObservedMember member, String host, String why) {
        var left = input.state().flags().revoked().contains(host);
        var step = new Remove(member, host, left ? Cause.LEFT : Cause.NOT_STARTED);
        return member.voter()
                ? guarded(step, why.formatted(host), QuorumGuard.remove(input.voters(), member.alive()))
                : ReconcileDecision.of(step, why.formatted(host));
    }

    private Optional<ReconcileDecision> forget() {
        return input.state().nominated().keySet().stream()
                .filter(host -> input.member(host).isEmpty())
                .filter(host -> !input.state().flags().starting().contains(host))
                .min(Comparator.naturalOrder())
                .map(host ->
                        ReconcileDecision.of(new ReconcileStep.Forget(host), host + " is nominated but not a member"));
    }

    /** Removes dead members first, since they endanger the quorum most; then leaving ones. */
    private Optional<ReconcileDecision> removeDeparted() {
        var departed = input.members().stream()
                .filter(member -> input.nominee(member).isPresent())
                .filter(member -> input.volunteer(member).isEmpty())
                .sorted(Comparator.comparing(member -> !member.dead()))
                .toList();
        return departed.isEmpty() ? Optional.empty() : Optional.of(removeDeparted(departed.getFirst()));
    }

    private ReconcileDecision removeDeparted(ObservedMember member) {
        var host = input.nominee(member).orElseThrow();
        return switch (member.health()) {
            case DEAD ->
                guarded(
                        new Remove(member, host, Cause.DEAD),
                        "%s has deregistered and is unresponsive".formatted(host),
                        QuorumGuard.remove(input.voters(), false));
            case UNKNOWN ->
                ReconcileDecision.hold("%s has deregistered and is unresponsive: dead after %d s"
                        .formatted(host, input.policy().deadAfter().toSeconds()));
            case ALIVE -> leave(member, host);
        };
    }

    private ReconcileDecision leave(ObservedMember member, String host) {
        if (input.voters().count() == 1) {
            return ReconcileDecision.hold(host + " has deregistered, but it is the last member");
        }
        var why = host + " has deregistered";
        if (input.stableFor().compareTo(input.policy().leaveDelay()) < 0) {
            return ReconcileDecision.hold(why + "; waiting to confirm the others are healthy");
        }
        var verdict = QuorumGuard.remove(input.voters(), true);
        var step = new Remove(member, host, Cause.LEFT);
        return member.leads() && verdict.allowed()
                ? successor(member)
                        .map(successor -> ReconcileDecision.of(transferTo(successor), why + " and is the leader"))
                        .orElseGet(() -> ReconcileDecision.hold(why + ", but has no successor"))
                : guarded(step, why, verdict);
    }

    private ReconcileStep.TransferLeader transferTo(ObservedMember successor) {
        return new ReconcileStep.TransferLeader(successor, input.displayName(successor));
    }

    /** A leaving leader must not remove itself; it prefers a successor that is staying. */
    private Optional<ObservedMember> successor(ObservedMember leader) {
        return input.members().stream()
                .filter(member -> member.voter() && member.alive() && member.id() != leader.id())
                .max(Comparator.<ObservedMember, Boolean>comparing(
                                member -> input.volunteer(member).isPresent())
                        .thenComparing(input::displayName, Comparator.reverseOrder()));
    }

    private Optional<ReconcileDecision> resize() {
        var members = input.voters().count();
        var wanted = input.state().size().wanted();
        if (members < wanted) {
            return input.policy()
                    .chooser()
                    .next(input.candidates(), input.votingHosts(), input.state())
                    .map(this::grow);
        }
        return members > Math.max(wanted, input.policy().minMembers()) ? Optional.of(shrink()) : Optional.empty();
    }

    private ReconcileDecision grow(Volunteer next) {
        return guarded(
                new ReconcileStep.Nominate(next),
                "%d of %d members; %s is next"
                        .formatted(input.voters().count(), input.state().size().wanted(), next.name()),
                QuorumGuard.addLearner(input.voters(), input.learners()));
    }

    private ReconcileDecision shrink() {
        var why = "%d members, %d wanted"
                .formatted(input.voters().count(), input.state().size().wanted());
        if (input.stableFor().compareTo(input.policy().shrinkDelay()) < 0) {
            return ReconcileDecision.hold("%s; waiting until nothing has changed for %d s"
                    .formatted(why, input.policy().shrinkDelay().toSeconds()));
        }
        if (input.voters().down() > 0) {
            return ReconcileDecision.hold(why + "; no healthy member is removed while another is down");
        }
        return surplus()
                .map(victim -> guarded(
                        remove(victim),
                        why + "; " + victim.name() + " is removed",
                        QuorumGuard.remove(input.voters(), true)))
                .orElseGet(() -> ReconcileDecision.hold(why + "; the others were added manually"));
    }

    private Remove remove(Volunteer victim) {
        return new Remove(input.member(victim).orElseThrow(), victim.name(), Cause.SURPLUS);
    }

    private Optional<Volunteer> surplus() {
        var voting = input.votingHosts();
        List<Volunteer> removable = voting.stream()
                .filter(it -> input.member(it).filter(member -> !member.leads()).isPresent())
                .filter(it -> input.member(it).flatMap(input::nominee).isPresent())
                .toList();
        return input.policy().chooser().last(removable, voting, input.state());
    }

    private static ReconcileDecision guarded(ReconcileStep step, String why, QuorumVerdict verdict) {
        return switch (verdict) {
            case QuorumVerdict.Allowed(var calculation, var _) -> new ReconcileDecision(step, why, calculation);
            case QuorumVerdict.Refused(var calculation, var fix) ->
                new ReconcileDecision(
                        new ReconcileStep.Hold(), why + ", but the quorum guard refuses: " + fix, calculation);
        };
    }

    private String settled() {
        var members = input.voters().count();
        var wanted = input.state().size().wanted();
        if (members >= wanted) {
            return members == wanted ? "the target size is reached" : "the minimum size is reached";
        }
        var penalised = input.state().flags().penalised();
        var reason = "%d of %d members; no volunteer is free".formatted(members, wanted);
        if (penalised.isEmpty()) {
            return reason;
        }
        return reason + " (in backoff: " + String.join(", ", new TreeSet<>(penalised)) + ")";
    }
}
