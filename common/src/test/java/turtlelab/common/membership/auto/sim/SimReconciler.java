package turtlelab.common.membership.auto.sim;

import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.common.membership.auto.DecisionLogEntry;
import turtlelab.common.membership.auto.MemberTracker;
import turtlelab.common.membership.auto.MemberTracker.Observation;
import turtlelab.common.membership.auto.ObservedMember;
import turtlelab.common.membership.auto.PlanAction;
import turtlelab.common.membership.auto.ReconcileInput;
import turtlelab.common.membership.auto.ReconcilePlan;
import turtlelab.common.membership.auto.ReconcilePolicy;
import turtlelab.common.membership.auto.ReconcileStep;
import turtlelab.common.membership.auto.Reconciler;

/**
 * A leader's reconcile loop: real decisions and plans, executed one action at a time while the
 * simulation advances. A deposed leader is unaware of it and continues its plan.
 */
final class SimReconciler {
    /** A failure goes undetected for one election timeout. */
    static final long DETECTION_DELAY = 400;

    private final SimAutoCluster autoCluster;
    private final SimHost host;
    private final ReconcilePolicy policy;
    private final ReconcilerMutation mutation;
    private @Nullable MemberTracker tracker;
    private long reign;
    private boolean busy;

    SimReconciler(SimAutoCluster autoCluster, SimHost host, ReconcilePolicy policy, ReconcilerMutation mutation) {
        this.autoCluster = autoCluster;
        this.host = host;
        this.policy = policy;
        this.mutation = mutation;
        autoCluster.every(100, 900, this::pass);
    }

    private void pass() {
        if (!host.up || autoCluster.leader != host || busy) {
            return;
        }
        if (tracker == null || reign != autoCluster.term) {
            reign = autoCluster.term;
            tracker = new MemberTracker(policy, nanos());
        }
        var clusterState = autoCluster.keys.state();
        var sights =
                autoCluster.members.values().stream().map(this::observation).toList();
        var now = tracker.observe(clusterState, sights, nanos());
        var decision = Reconciler.decide(now);
        if (mutation == ReconcilerMutation.NO_START_LEASE
                && DecisionLogEntry.describe(decision.step()).startsWith("withdraw")) {
            return;
        }
        verify(now, decision.step());
        var plan = ReconcilePlan.of(now, decision, autoCluster.term);
        autoCluster.phase = phase(decision.step());
        if (!plan.isEmpty()) {
            busy = true;
            autoCluster.planned.run();
            execute(plan, host.incarnation, reign);
        }
    }

    /** Checks the invariants of a decision. */
    private static void verify(ReconcileInput now, ReconcileStep step) {
        if (step instanceof ReconcileStep.Nominate(var volunteer)) {
            var hostFlags = now.state().flags();
            if (hostFlags.revoked().contains(volunteer.name())
                    || hostFlags.penalised().contains(volunteer.name())) {
                throw new SimInvariantException(volunteer.name() + " was not to be nominated");
            }
            if (now.voters().count() >= now.state().size().wanted()) {
                throw new SimInvariantException("more members than wanted");
            }
        }
    }

    private String phase(ReconcileStep step) {
        return switch (step) {
            case ReconcileStep.Settled _ -> "settled";
            case ReconcileStep.Hold _ ->
                autoCluster.members.values().stream().anyMatch(SimMember::learner) ? "newcomer under way" : "waiting";
            case ReconcileStep.AcceptSize _, ReconcileStep.Forget _ -> "noting";
            case ReconcileStep.Nominate _ -> "nominating";
            case ReconcileStep.Promote _ -> "promoting";
            case ReconcileStep.TransferLeader _ -> "handing over";
            case ReconcileStep.Remove(var _, var _, var cause) -> "removing: " + cause;
        };
    }

    private Observation observation(SimMember member) {
        var silentFor = autoCluster.now() - Math.max(member.host().silentSince, autoCluster.electedAt);
        var own = member.host().data == member.id();
        var active = mutation == ReconcilerMutation.BLIND_GUARD
                || member.alive()
                || (own && member.started() && silentFor < DETECTION_DELAY);
        var kind = autoCluster.leads(member)
                ? ObservedMember.Role.LEADER
                : member.learner() ? ObservedMember.Role.LEARNER : ObservedMember.Role.FOLLOWER;
        return new Observation(
                member.id(),
                List.of(member.host().url()),
                kind,
                member.started(),
                active,
                own && member.host().caughtUpAt <= autoCluster.now() && heard(member));
    }

    /** A new leader knows a member's progress only after a response in its own term. */
    private boolean heard(SimMember member) {
        return member.alive() || member.host().silentSince > autoCluster.electedAt;
    }

    private long nanos() {
        return autoCluster.now() * 1_000_000;
    }

    private void execute(List<PlanAction> actions, int incarnation, long decidedIn) {
        if (actions.isEmpty()) {
            busy = false;
            return;
        }
        autoCluster.after(delay(), () -> {
            if (host.incarnation != incarnation || !host.up) {
                busy = false;
            } else if (done(actions.getFirst(), decidedIn)) {
                execute(actions.subList(1, actions.size()), incarnation, decidedIn);
            } else {
                autoCluster.log(host.name + " gives up: not done, or not known");
                busy = false;
            }
        });
    }

    /** Occasionally a leader stalls long enough for another to be elected. */
    private long delay() {
        var heirs = autoCluster.members.values().stream()
                .filter(it -> !it.learner() && it.alive() && it.host() != host)
                .toList();
        if (autoCluster.leader != host || heirs.isEmpty() || autoCluster.random.nextInt(15) > 0) {
            return autoCluster.random.nextLong(1, 300);
        }
        autoCluster.log(host.name + " stands still");
        autoCluster.elect(heirs.get(autoCluster.random.nextInt(heirs.size())).host());
        return autoCluster.random.nextLong(500, 9_000);
    }

    /** Whether the action succeeded and the leader learned of it. */
    private boolean done(PlanAction action, long decidedIn) {
        if (!autoCluster.canCommit()) {
            return false;
        }
        var counts = mutation == ReconcilerMutation.NO_FENCE
                || (autoCluster.leader == host && autoCluster.term == decidedIn);
        return switch (action) {
            case PlanAction.Write write -> counts && autoCluster.keys.write(write, autoCluster.now());
            case PlanAction.Change(var step) -> counts && change(step) && autoCluster.random.nextInt(20) > 0;
            case PlanAction.Transfer(var to) -> transfer(to);
        };
    }

    private boolean change(ReconcileStep step) {
        return switch (step) {
            case ReconcileStep.Nominate(var volunteer) -> nominate(volunteer.name());
            case ReconcileStep.Promote(var observedMember, var _) -> promote(observedMember.id());
            case ReconcileStep.Remove(var observedMember, var _, var _) ->
                remove(observedMember.id(), DecisionLogEntry.describe(step));
            default -> throw new IllegalStateException(step.toString());
        };
    }

    private boolean nominate(String name) {
        var newcomer =
                autoCluster.hosts.stream().filter(it -> it.name.equals(name)).findFirst();
        var host = newcomer.orElseThrow();
        if (autoCluster.members.values().stream().anyMatch(it -> it.host() == host)) {
            return false;
        }
        autoCluster.change(
                "nominate " + name, () -> autoCluster.add(host, mutation != ReconcilerMutation.VOTER_AT_ONCE));
        return true;
    }

    private boolean promote(long id) {
        var member = autoCluster.members.get(id);
        if (member == null || !member.learner()) {
            return false;
        }
        autoCluster.change("promote " + member.host().name, () -> autoCluster.members.put(id, member.promoted()));
        return true;
    }

    private boolean remove(long id, String words) {
        if (!autoCluster.members.containsKey(id)) {
            return false;
        }
        autoCluster.change(words, () -> autoCluster.members.remove(id));
        return true;
    }

    private boolean transfer(ObservedMember to) {
        var heir = autoCluster.members.get(to.id());
        if (heir == null || !heir.alive() || autoCluster.leader != host) {
            return false;
        }
        autoCluster.elect(heir.host());
        return true;
    }
}
