package turtlelab.node.differential.random;

import static turtlelab.node.differential.random.RandomRequest.Api.CALL;
import static turtlelab.node.differential.random.RandomRequest.Api.V2_KEYS;
import static turtlelab.node.differential.random.RandomRequest.Api.V2_WATCH;
import static turtlelab.node.differential.random.RandomRequest.Api.WATCH_STREAM;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A generator of the request sequence for a seed. Nothing in it expires, and it avoids the cases in
 * {@code docs/reference/differences-from-etcd.md}.
 */
final class SequenceGenerator {
    private static final int LENGTH = 60;
    private static final int LONG_TTL = 100_000;

    private final RequestRandom requestRandom;

    private SequenceGenerator(long seed) {
        this.requestRandom = new RequestRandom(seed);
    }

    /** Keys, transactions, compactions, leases and watches. */
    static List<RandomRequest> v3(long seed) {
        return of(new SequenceGenerator(seed)::v3);
    }

    /** Keys, directories and watches. */
    static List<RandomRequest> v2(long seed) {
        return of(new SequenceGenerator(seed)::v2);
    }

    private static List<RandomRequest> of(Supplier<RandomRequest> next) {
        return Stream.generate(next).limit(LENGTH).toList();
    }

    private RandomRequest v3() {
        var kv = new RandomKvRequests(requestRandom);
        return switch (requestRandom.below(20)) {
            case 0, 1, 2, 3 -> kv.put().to(CALL, "KV/Put");
            case 4 -> kv.delete().to(CALL, "KV/DeleteRange");
            case 5, 6 -> kv.range().to(CALL, "KV/Range");
            case 7 -> compaction();
            case 8, 9, 10 -> lease(kv.lease());
            case 11, 12 -> watch(kv);
            case 13 -> cancel();
            default -> kv.txn().to(CALL, "KV/Txn");
        };
    }

    /** Always physical: what etcd removes in the background would be a race. */
    private RandomRequest compaction() {
        var revision = requestRandom.percent(90) ? requestRandom.nearNow() : requestRandom.oneOf("0", "-1");
        return requestRandom
                .fields()
                .always("physical: true revision: " + revision)
                .to(CALL, "KV/Compact");
    }

    private RandomRequest lease(int id) {
        var lease = requestRandom.fields();
        return switch (requestRandom.below(10)) {
            case 0, 1 -> lease.always("ID: " + id).to(CALL, "Lease/LeaseRevoke");
            case 2, 3 -> lease.always("ID: " + id).maybe(70, "keys: true").to(CALL, "Lease/LeaseTimeToLive");
            case 4 -> lease.always("ID: " + id).to(CALL, "Lease/LeaseKeepAlive");
            case 5 -> lease.to(CALL, "Lease/LeaseLeases");
            default -> {
                long ttl = requestRandom.percent(90) ? LONG_TTL : Long.MAX_VALUE;
                yield lease.always("ID: " + id + " TTL: " + ttl).to(CALL, "Lease/LeaseGrant");
            }
        };
    }

    private RandomRequest watch(RandomKvRequests kv) {
        var create = kv.keys(true)
                .maybe(35, "start_revision: " + requestRandom.nearNow())
                .maybe(60, "prev_kv: true")
                .maybe(15, "filters: NOPUT")
                .maybe(15, "filters: NODELETE")
                .maybe(35, "watch_id: " + requestRandom.below(4))
                .maybe(15, "fragment: true")
                .maybe(15, "progress_notify: true");
        return requestRandom.fields().always(create.named("create_request")).to(WATCH_STREAM, "Watch");
    }

    private RandomRequest cancel() {
        var cancel = requestRandom
                .fields()
                .always("watch_id: " + requestRandom.below(5))
                .named("cancel_request");
        return requestRandom.fields().always(cancel).to(WATCH_STREAM, "Watch");
    }

    private RandomRequest v2() {
        var key = requestRandom.oneOf("/a", "/a", "/b", "/a/x", "/a/y", "/b/x", "/a/x/z", "/a/_hidden");
        return switch (requestRandom.below(10)) {
            case 0 -> v2Watch();
            case 1 -> content().to(V2_KEYS, "POST " + key);
            case 2, 3 ->
                conditions(requestRandom.fields())
                        .maybe(35, "dir=true")
                        .maybe(35, "recursive=true")
                        .to(V2_KEYS, "DELETE " + key);
            case 4 ->
                requestRandom
                        .fields()
                        .maybe(50, "recursive=true")
                        .maybe(20, "quorum=true")
                        .to(V2_KEYS, "GET " + requestRandom.oneOf("", key));
            default ->
                conditions(content())
                        .maybe(35, "prevExist=" + requestRandom.oneOf("true", "false"))
                        .to(V2_KEYS, "PUT " + key);
        };
    }

    private RequestRandom.Fields content() {
        boolean refreshes = requestRandom.percent(20);
        var ttl = requestRandom.percent(90) ? "" + LONG_TTL : requestRandom.oneOf("", "soon");
        return requestRandom
                .fields()
                .maybe(refreshes ? 10 : 75, "value=" + requestRandom.oneOf("eft", "newt", ""))
                .maybe(refreshes ? 90 : 20, "ttl=" + ttl)
                .maybe(refreshes ? 100 : 0, "refresh=true")
                .maybe(20, "dir=true")
                .maybe(10, "noValueOnSuccess=true");
    }

    private RequestRandom.Fields conditions(RequestRandom.Fields fields) {
        return fields.maybe(15, "prevValue=" + requestRandom.oneOf("eft", "newt", "newt", ""))
                .maybe(12, "prevIndex=" + requestRandom.oneOf(requestRandom.nearNow(), "@+0", "0", "x"));
    }

    /** Watches a top-level key; from a past index only if no hidden key is below it. */
    private RandomRequest v2Watch() {
        var key = requestRandom.oneOf("", "/a", "/b");
        boolean recursive = requestRandom.percent(60);
        boolean mayLookBack = !recursive || key.equals("/b");
        var how = mayLookBack && requestRandom.percent(50) ? "waitIndex=" + requestRandom.nearNow() : "stream=true";
        return requestRandom
                .fields()
                .maybe(recursive ? 100 : 0, "recursive=true")
                .maybe(80, how)
                .to(V2_WATCH, "GET " + key);
    }
}
