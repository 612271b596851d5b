package turtlelab.features.questions;

import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ClusterRequests;

/** Questions that compare a watch's events with the cluster's data. */
public final class TheWatchEvents {
    private TheWatchEvents() {}

    /**
     * Whether the actor received one event per put, in revision order. A key's version counts its
     * puts, so this does not hold for keys that were deleted.
     */
    public static Question<Boolean> areAllReceived(String prefix) {
        return Question.about("every put was received once, in order")
                .answeredBy(actor -> areAllReceived(actor, prefix));
    }

    private static boolean areAllReceived(Actor actor, String prefix) {
        var watch = UseATerminal.as(actor).watch();
        long puts = versions(actor, prefix, 0) - versions(actor, prefix, watch.afterRevision());
        return watch.tally().hasReceived(puts) && puts > 0;
    }

    private static long versions(Actor actor, String prefix, long revision) {
        var query = RangeQuery.ofPrefix(prefix).at(revision);
        var result = UseTheApi.as(actor)
                .requests()
                .race(ClusterRequests.TIMEOUT, node -> node.call(it -> it.keys().read(query)));
        return ClusterRequests.expect(result).all().stream()
                .mapToLong(RemoteKeySpace.Item::version)
                .sum();
    }

    /** Whether the cluster has cancelled the actor's watch because of a compaction. */
    public static Question<Boolean> areCompacted() {
        return Question.about("whether the watch has failed because of compaction")
                .answeredBy(actor -> UseATerminal.as(actor).watch().tally().isCompacted());
    }
}
