package turtlelab.node.oracle.random;

import static turtlelab.node.oracle.random.Request.Door.CALL;
import static turtlelab.node.oracle.random.Request.Door.V2_KEYS;
import static turtlelab.node.oracle.random.Request.Door.V2_WATCH;
import static turtlelab.node.oracle.random.Request.Door.WATCH_STREAM;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A generator of the request sequence for a seed. Nothing in it expires, and it avoids the cases in {@code docs/differences-from-etcd.md}.
 */
final class Sequences {
    private static final int LENGTH = 60;
    private static final int LONG_TTL = 100_000;

    private final Dice dice;

    private Sequences(long seed) {
        this.dice = new Dice(seed);
    }

    /** Keys, transactions, compactions, leases and watches. */
    static List<Request> v3(long seed) {
        return of(new Sequences(seed)::v3);
    }

    /** Keys, directories and watches. */
    static List<Request> v2(long seed) {
        return of(new Sequences(seed)::v2);
    }

    private static List<Request> of(Supplier<Request> next) {
        return Stream.generate(next).limit(LENGTH).toList();
    }

    private Request v3() {
        var kv = new KvRequests(dice);
        return switch (dice.below(20)) {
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
    private Request compaction() {
        var revision = dice.percent(90) ? dice.nearNow() : dice.oneOf("0", "-1");
        return dice.fields().always("physical: true revision: " + revision).to(CALL, "KV/Compact");
    }

    private Request lease(int id) {
        var lease = dice.fields();
        return switch (dice.below(10)) {
            case 0, 1 -> lease.always("ID: " + id).to(CALL, "Lease/LeaseRevoke");
            case 2, 3 ->
                    lease.always("ID: " + id)
                            .maybe(70, "keys: true")
                            .to(CALL, "Lease/LeaseTimeToLive");
            case 4 -> lease.always("ID: " + id).to(CALL, "Lease/LeaseKeepAlive");
            case 5 -> lease.to(CALL, "Lease/LeaseLeases");
            default -> {
                long ttl = dice.percent(90) ? LONG_TTL : Long.MAX_VALUE;
                yield lease.always("ID: " + id + " TTL: " + ttl).to(CALL, "Lease/LeaseGrant");
            }
        };
    }

    private Request watch(KvRequests kv) {
        var create =
                kv.keys(true)
                        .maybe(35, "start_revision: " + dice.nearNow())
                        .maybe(60, "prev_kv: true")
                        .maybe(15, "filters: NOPUT")
                        .maybe(15, "filters: NODELETE")
                        .maybe(35, "watch_id: " + dice.below(4))
                        .maybe(15, "fragment: true")
                        .maybe(15, "progress_notify: true");
        return dice.fields().always(create.named("create_request")).to(WATCH_STREAM, "Watch");
    }

    private Request cancel() {
        var cancel = dice.fields().always("watch_id: " + dice.below(5)).named("cancel_request");
        return dice.fields().always(cancel).to(WATCH_STREAM, "Watch");
    }

    private Request v2() {
        var key = dice.oneOf("/a", "/a", "/b", "/a/x", "/a/y", "/b/x", "/a/x/z", "/a/_hidden");
        return switch (dice.below(10)) {
            case 0 -> v2Watch();
            case 1 -> content().to(V2_KEYS, "POST " + key);
            case 2, 3 ->
                    conditions(dice.fields())
                            .maybe(35, "dir=true")
                            .maybe(35, "recursive=true")
                            .to(V2_KEYS, "DELETE " + key);
            case 4 ->
                    dice.fields()
                            .maybe(50, "recursive=true")
                            .maybe(20, "quorum=true")
                            .to(V2_KEYS, "GET " + dice.oneOf("", key));
            default ->
                    conditions(content())
                            .maybe(35, "prevExist=" + dice.oneOf("true", "false"))
                            .to(V2_KEYS, "PUT " + key);
        };
    }

    private Dice.Fields content() {
        boolean refreshes = dice.percent(20);
        var ttl = dice.percent(90) ? "" + LONG_TTL : dice.oneOf("", "soon");
        return dice.fields()
                .maybe(refreshes ? 10 : 75, "value=" + dice.oneOf("eft", "newt", ""))
                .maybe(refreshes ? 90 : 20, "ttl=" + ttl)
                .maybe(refreshes ? 100 : 0, "refresh=true")
                .maybe(20, "dir=true")
                .maybe(10, "noValueOnSuccess=true");
    }

    private Dice.Fields conditions(Dice.Fields fields) {
        return fields.maybe(15, "prevValue=" + dice.oneOf("eft", "newt", "newt", ""))
                .maybe(12, "prevIndex=" + dice.oneOf(dice.nearNow(), "@+0", "0", "x"));
    }

    /**
 * Watches a top-level key; from a past index only if no hidden key is below it.
 */
    private Request v2Watch() {
        var key = dice.oneOf("", "/a", "/b");
        boolean recursive = dice.percent(60);
        boolean mayLookBack = !recursive || key.equals("/b");
        var how = mayLookBack && dice.percent(50) ? "waitIndex=" + dice.nearNow() : "stream=true";
        return dice.fields()
                .maybe(recursive ? 100 : 0, "recursive=true")
                .maybe(80, how)
                .to(V2_WATCH, "GET " + key);
    }
}
