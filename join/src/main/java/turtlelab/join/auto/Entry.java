package turtlelab.join.auto;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import turtlelab.join.base.Json;

/**
 * An entry of the decision log.
 * @param number its sequence number
 * @param term of the leader that decided
 * @param did a description of the step
 * @param members the number of voters at that time
 * @param wanted the target size at that time
 * @param guard the quorum guard's calculation; empty if it was not consulted
 */
public record Entry(
        long number, long term, String did, String why, int members, int wanted, String guard) {
    static Entry of(long number, long term, Situation now, Decision decision) {
        return new Entry(
                number,
                term,
                words(decision.step()),
                decision.why(),
                now.voters().count(),
                now.board().size().wanted(),
                decision.sums());
    }

    /**
 * Encodes the leader's current decision for {@link AutoKeys#NOW}, without a sequence number.
 */
    public static String thought(long term, Decision decision) {
        return Json.write(
                new Entry(0, term, words(decision.step()), decision.why(), 0, 0, decision.sums()));
    }

    /**
 * Parses a stored entry; empty if it is invalid.
 */
    public static Optional<Entry> read(String json) {
        JsonNode tree = Json.read(json);
        return tree.path("did").isTextual()
                ? Optional.of(
                        new Entry(
                                tree.path("number").asLong(),
                                tree.path("term").asLong(),
                                tree.path("did").asText(),
                                tree.path("why").asText(),
                                tree.path("members").asInt(),
                                tree.path("wanted").asInt(),
                                tree.path("guard").asText()))
                : Optional.empty();
    }

    /**
 * A short description of a step.
 */
    public static String words(Step step) {
        return switch (step) {
            case Step.Settled _ -> "nothing";
            case Step.Hold _ -> "hold";
            case Step.TakeSize(var size) -> "size " + size;
            case Step.Forget(var host) -> "forget " + host;
            case Step.Nominate(var volunteer) -> "nominate " + volunteer.name();
            case Step.Promote(var _, var host) -> "promote " + host;
            case Step.HandOver(var _, var host) -> "hand over to " + host;
            case Step.Remove(var _, var host, var cause) ->
                    switch (cause) {
                        case NOT_STARTED -> "withdraw " + host;
                        case DEAD -> "remove dead " + host;
                        case LEFT -> "let go " + host;
                        case SURPLUS -> "un-nominate " + host;
                    };
        };
    }
}
