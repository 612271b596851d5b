package turtlelab.common.membership.auto;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import turtlelab.common.base.Json;

/**
 * An entry of the decision log.
 *
 * @param number its sequence number
 * @param term of the leader that decided
 * @param did a description of the step
 * @param members the number of voters at that time
 * @param wanted the target size at that time
 * @param guard the quorum guard's calculation; empty if it was not consulted
 */
public record DecisionLogEntry(long number, long term, String did, String why, int members, int wanted, String guard) {
    static DecisionLogEntry of(long number, long term, ReconcileInput input, ReconcileDecision decision) {
        return new DecisionLogEntry(
                number,
                term,
                describe(decision.step()),
                decision.why(),
                input.voters().count(),
                input.state().size().wanted(),
                decision.calculation());
    }

    /**
     * Encodes the leader's current decision for {@link AutoClusterKeys#NOW}, without a sequence
     * number.
     */
    public static String encodeCurrent(long term, ReconcileDecision decision) {
        return Json.write(
                new DecisionLogEntry(0, term, describe(decision.step()), decision.why(), 0, 0, decision.calculation()));
    }

    /** Parses a stored entry; empty if it is invalid. */
    public static Optional<DecisionLogEntry> read(String json) {
        JsonNode tree = Json.read(json);
        return tree.path("did").isTextual()
                ? Optional.of(new DecisionLogEntry(
                        tree.path("number").asLong(),
                        tree.path("term").asLong(),
                        tree.path("did").asText(),
                        tree.path("why").asText(),
                        tree.path("members").asInt(),
                        tree.path("wanted").asInt(),
                        tree.path("guard").asText()))
                : Optional.empty();
    }

    /** A short description of a step. */
    public static String describe(ReconcileStep step) {
        return switch (step) {
            case ReconcileStep.Settled _ -> "nothing";
            case ReconcileStep.Hold _ -> "hold";
            case ReconcileStep.AcceptSize(var size) -> "size " + size;
            case ReconcileStep.Forget(var host) -> "forget " + host;
            case ReconcileStep.Nominate(var volunteer) -> "nominate " + volunteer.name();
            case ReconcileStep.Promote(var _, var host) -> "promote " + host;
            case ReconcileStep.TransferLeader(var _, var host) -> "hand over to " + host;
            case ReconcileStep.Remove(var _, var host, var cause) ->
                switch (cause) {
                    case NOT_STARTED -> "withdraw " + host;
                    case DEAD -> "remove dead " + host;
                    case LEFT -> "let go " + host;
                    case SURPLUS -> "un-nominate " + host;
                };
        };
    }
}
