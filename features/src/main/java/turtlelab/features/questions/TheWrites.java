package turtlelab.features.questions;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteTxn;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.labctl.client.NodeResult;

/** Questions about acknowledged writes, and whether the cluster takes new ones. */
public final class TheWrites {
    private static final int BATCH = 64;
    private static final String PROBE_KEY = "turtle-check/write";

    private TheWrites() {}

    /** Whether any node commits a write now. Its comparison fails, so it changes nothing. */
    public static Question<Boolean> succeed() {
        var txn = new RemoteTxn().ifModifiedAt(PROBE_KEY, Long.MAX_VALUE).put(PROBE_KEY, "", 0);
        return Question.about("whether a write succeeds").answeredBy(actor -> {
            var result = RunTheLab.as(actor)
                    .lab()
                    .operator()
                    .race(Duration.ZERO, node -> node.call(it -> it.keys().commit(txn)));
            if (result instanceof NodeResult.Failure<RemoteTxn.Result>(var why) && ClusterRequests.isDenial(why)) {
                throw new IllegalStateException(why);
            }
            return result.toOptional().isPresent();
        });
    }

    /** The actor's acknowledged writes that these nodes do not return, as "key at node". */
    public static Question<List<String>> lostFrom(List<NodeSpec> turtles) {
        return Question.about("the lost writes").answeredBy(actor -> lost(UseTheApi.as(actor), turtles));
    }

    private static List<String> lost(UseTheApi client, List<NodeSpec> turtles) {
        var writes = new TreeMap<String, String>();
        client.acknowledged().forEach((key, write) -> {
            if (write.lease() == 0 || client.requests().call(it -> it.keys().timeToLive(write.lease())) >= 0) {
                writes.put(key, write.value());
            }
        });
        if (writes.isEmpty()) {
            throw new IllegalStateException("this client has no acknowledged put that should still exist");
        }
        var results = Waits.get(() ->
                InParallel.map(turtles, turtle -> client.at(turtle).call(it -> lostAt(it, turtle, writes))));
        return results.stream()
                .flatMap(it -> ClusterRequests.expect(it).stream())
                .toList();
    }

    /** In batches, so that the check itself takes little of a step's time. */
    private static List<String> lostAt(GatewayCluster node, NodeSpec turtle, Map<String, String> writes)
            throws IOException, GatewayException {
        var lost = new ArrayList<String>();
        for (var batch :
                writes.entrySet().stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            if (hasAll(node, batch)) {
                continue;
            }
            for (var put : batch) {
                var found = node.keys().read(RangeQuery.of(put.getKey())).first();
                if (found.filter(it -> it.value().equals(put.getValue())).isEmpty()) {
                    lost.add(put.getKey() + " at " + turtle.name());
                }
            }
        }
        return lost;
    }

    /** Without its read, etcd would take the transaction for a serializable one. */
    private static boolean hasAll(GatewayCluster node, List<Map.Entry<String, String>> puts) throws IOException {
        var txn = new RemoteTxn().read(RangeQuery.of(puts.getFirst().getKey()).countOnly());
        puts.forEach(it -> txn.ifValue(it.getKey(), it.getValue()));
        try {
            return node.keys().commit(txn).succeeded();
        } catch (GatewayException _) { // it may exceed the lab's limits; single reads decide
            return false;
        }
    }
}
