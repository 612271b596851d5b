package turtlelab.features.questions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteTxn;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ClusterRequests;

/** Questions that poll whether keys exist; failed reads are ignored. */
public final class TheKeys {

    private TheKeys() {}

    /** Whether every read during this time finds all keys, and at least one read succeeds. */
    public static Question<Boolean> stay(List<String> keys, Duration length) {
        return Question.about("the keys exist for %d s".formatted(length.toSeconds()))
                .answeredBy(
                        actor ->
                                !isSeen(actor, keys, length, found -> found < keys.size())
                                        && isSeen(actor, keys, ClusterRequests.TIMEOUT, _ -> true));
    }

    /** Whether all keys disappear in time, and no read finds only some of them. */
    public static Question<Boolean> disappearTogether(List<String> keys, Duration limit) {
        return Question.about("the keys are deleted atomically")
                .answeredBy(actor -> isSeen(actor, keys, limit, found -> found == 0));
    }

    private static boolean isSeen(
            Actor actor, List<String> keys, Duration limit, IntPredicate wanted) {
        return Waits.until(limit, () -> count(actor, keys).filter(wanted::test).isPresent());
    }

    /** How many of them exist, by one linearizable transaction. */
    private static Optional<Integer> count(Actor actor, List<String> keys) {
        var reads = new RemoteTxn();
        keys.forEach(it -> reads.read(RangeQuery.of(it)));
        var found =
                UseTheApi.as(actor)
                        .requests()
                        .retry(
                                Duration.ZERO,
                                node -> node.call(it -> it.keys().commit(reads).found()))
                        .toOptional();
        if (found.filter(it -> it > 0 && it < keys.size()).isPresent()) {
            throw new AssertionError("only some of %s exist".formatted(keys));
        }
        return found;
    }
}
