package turtlelab.common.membership.auto;

import java.util.ArrayList;
import java.util.List;
import turtlelab.common.base.Json;
import turtlelab.common.membership.auto.PlanAction.KeyOp;

/**
 * The actions that execute a decision. Keys and membership cannot change in one log entry, so the
 * order lets a leader fail between any two actions: the next pass of any leader completes or undoes
 * the rest. The membership entry alone is the nomination; the keys only record its host and start
 * deadline.
 */
public final class ReconcilePlan {
    private static final int KEPT_ENTRIES = 200;

    private final ReconcileInput input;
    private final ReconcileDecision decision;
    private final long term;

    private ReconcilePlan(ReconcileInput input, ReconcileDecision decision, long term) {
        this.input = input;
        this.decision = decision;
        this.term = term;
    }

    /** The actions for a decision made in this term; empty if there is nothing to do. */
    public static List<PlanAction> of(ReconcileInput input, ReconcileDecision decision, long term) {
        return new ReconcilePlan(input, decision, term).actions();
    }

    private List<PlanAction> actions() {
        return switch (decision.step()) {
            case ReconcileStep.Settled _, ReconcileStep.Hold _ -> List.of();
            case ReconcileStep.AcceptSize(var size) ->
                List.of(new PlanAction.Write(
                        List.of(new KeyOp.Put(AutoClusterKeys.SIZE, "" + size), entry()),
                        input.state().size().asRead()));
            case ReconcileStep.Forget(var host) ->
                List.of(write(new KeyOp.Delete(AutoClusterKeys.NOMINATED + host), entry()));
            case ReconcileStep.Nominate(var volunteer) -> {
                var name = volunteer.name();
                var nomination =
                        new KeyOp.Put(AutoClusterKeys.NOMINATED + name, String.join(",", volunteer.peerUrls()));
                var startLimit = new KeyOp.PutWithTtl(
                        AutoClusterKeys.START + name, "" + term, input.policy().startTimeout());
                yield List.of(write(nomination, startLimit), new PlanAction.Change(decision.step()), write(entry()));
            }
            case ReconcileStep.Promote(var _, var host) ->
                List.of(
                        new PlanAction.Change(decision.step()),
                        write(new KeyOp.Delete(AutoClusterKeys.START + host), entry()));
            case ReconcileStep.TransferLeader(var to, var _) -> List.of(write(entry()), new PlanAction.Transfer(to));
            case ReconcileStep.Remove remove -> removal(remove);
        };
    }

    /** Penalised before it is removed, so that a new leader does not nominate it at once. */
    private List<PlanAction> removal(ReconcileStep.Remove remove) {
        var actions = new ArrayList<PlanAction>();
        if (remove.cause().isFailure()) {
            var flaps = input.state().flags().flapsOf(remove.host()) + 1;
            actions.add(write(
                    new KeyOp.PutWithTtl(
                            AutoClusterKeys.PENALTY + remove.host(), "" + flaps, ReconcilePolicy.penalty(flaps)),
                    new KeyOp.PutWithTtl(AutoClusterKeys.FLAPS + remove.host(), "" + flaps, ReconcilePolicy.FLAP_TTL)));
        }
        actions.add(new PlanAction.Change(remove));
        actions.add(write(
                new KeyOp.Delete(AutoClusterKeys.NOMINATED + remove.host()),
                new KeyOp.Delete(AutoClusterKeys.START + remove.host()),
                entry(),
                deleteOldEntry()));
        return actions;
    }

    /** Each log number is written once, so a deposed leader's late writes fail. */
    private PlanAction write(KeyOp... ops) {
        var entry = key(input.state().lastEntry() + 1);
        var writesEntry = List.of(ops).stream().anyMatch(op -> op.key().equals(entry));
        return new PlanAction.Write(
                List.of(ops), writesEntry ? List.of(new PlanAction.Unchanged(entry, 0)) : List.of());
    }

    private KeyOp entry() {
        var number = input.state().lastEntry() + 1;
        return new KeyOp.Put(key(number), Json.write(DecisionLogEntry.of(number, term, input, decision)));
    }

    private KeyOp deleteOldEntry() {
        return new KeyOp.Delete(key(Math.max(0, input.state().lastEntry() - KEPT_ENTRIES)));
    }

    private static String key(long number) {
        return AutoClusterKeys.LOG + "%010d".formatted(number);
    }
}
