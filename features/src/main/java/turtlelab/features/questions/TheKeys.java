package turtlelab.features.questions;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteTxn;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.labctl.client.NodeClient;

/** Questions that poll whether keys exist; failed reads are ignored. */
public final class TheKeys {
    /** How far back the history is searched for keys that were gone at the first read. */
    private static final int MAX_REVISIONS = 1000;

    private TheKeys() {}

    /** One if this key exists, by a linearizable read at any node that serves it within this time. */
    public static Question<Long> countNamed(String key, Duration limit) {
        return countMatches("named \"" + key + "\"", RangeQuery.of(key), limit);
    }

    /** The number of keys with this prefix, by the same kind of read. */
    public static Question<Long> countUnder(String prefix, Duration limit) {
        return countMatches("under \"" + prefix + "\"", RangeQuery.ofPrefix(prefix), limit);
    }

    private static Question<Long> countMatches(String which, RangeQuery query, Duration limit) {
        NodeClient.Request<Long> count = it -> it.keys().read(query.countOnly()).count();
        return Question.about("the number of keys " + which)
                .answeredBy(actor -> ClusterRequests.expect(
                        RunTheLab.as(actor).lab().operator().race(limit, it -> it.call(count))));
    }

    /** Whether every read during this time finds all keys; fails if none succeeds. */
    public static Question<Boolean> stay(List<String> keys, Duration length) {
        return Question.about(keys.size() == 1 ? "the key exists throughout" : "the keys exist throughout")
                .answeredBy(actor -> stay(actor, keys, length));
    }

    private static boolean stay(Actor actor, List<String> keys, Duration length) {
        var end = Deadline.in(length, Clock.SYSTEM);
        var counts = new HashSet<Integer>();
        var _ = Waits.until(length, () -> {
            var count = count(actor, keys, 0);
            if (length.isZero() || !end.isOver()) {
                count.ifPresent(counts::add);
            }
            return counts.contains(0);
        });
        if (counts.isEmpty()) {
            throw new AssertionError("no read succeeded during this time");
        }
        return !counts.contains(0);
    }

    /** Whether all keys are gone in time, and no read finds only some of them. */
    public static Question<Boolean> disappearTogether(List<String> keys, Duration limit) {
        return Question.about("the keys are deleted atomically")
                .answeredBy(
                        actor -> Waits.until(limit, () -> count(actor, keys, 0).equals(Optional.of(0))));
    }

    /** Whether they exist now, or did during the scenario. */
    public static Question<Boolean> haveExisted(List<String> keys) {
        return Question.about("whether the keys have ever existed").answeredBy(actor -> {
            var lab = RunTheLab.as(actor).lab();
            if (keys.stream().allMatch(lab::wasWritten)) {
                return true;
            }
            long now = lab.operator().revision();
            return LongStream.iterate(now, it -> it >= lab.startRevision(), it -> it - 1)
                    .limit(MAX_REVISIONS)
                    .anyMatch(it -> count(actor, keys, it).orElse(0) > 0);
        });
    }

    /** How many of them exist at this revision, or now for 0, by one linearizable transaction. */
    private static Optional<Integer> count(Actor actor, List<String> keys, long revision) {
        var reads = new RemoteTxn();
        keys.forEach(it -> reads.read(RangeQuery.of(it).at(revision)));
        var found = UseTheApi.as(actor)
                .requests()
                .race(
                        Duration.ZERO,
                        node -> node.call(it -> it.keys().commit(reads).found()))
                .toOptional();
        if (found.filter(it -> it > 0 && it < keys.size()).isPresent()) {
            throw new AssertionError("only some of %s exist".formatted(keys));
        }
        return found;
    }
}
