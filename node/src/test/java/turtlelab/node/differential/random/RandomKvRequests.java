package turtlelab.node.differential.random;

/**
 * A generator of v3 reads, writes and transactions on a few keys, so that they conflict, with some
 * invalid input. It avoids the cases in {@code docs/reference/differences-from-etcd.md}.
 */
final class RandomKvRequests {
    private static final String OPEN_END = "\\000";
    private static final int MAX_DEPTH = 2;

    private final RequestRandom requestRandom;

    /**
     * A request has either open-ended deletes or puts that keep the value or lease. Both in one
     * transaction can crash etcd.
     */
    private final boolean deletesOpenly;

    /** For one request. */
    RandomKvRequests(RequestRandom requestRandom) {
        this.requestRandom = requestRandom;
        this.deletesOpenly = requestRandom.percent(50);
    }

    RequestRandom.Fields put() {
        var put = key().maybe(30, "prev_kv: true");
        boolean keepsValue = !deletesOpenly && requestRandom.percent(20);
        boolean keepsLease = !deletesOpenly && requestRandom.percent(15);
        return put.maybe(keepsValue ? 10 : 90, value())
                .maybe(keepsLease ? 10 : 25, "lease: " + lease())
                .maybe(keepsValue ? 100 : 0, "ignore_value: true")
                .maybe(keepsLease ? 100 : 0, "ignore_lease: true");
    }

    RequestRandom.Fields delete() {
        return keys(deletesOpenly).maybe(40, "prev_kv: true");
    }

    RequestRandom.Fields range() {
        var target = "sort_target: " + requestRandom.oneOf("KEY", "VERSION", "CREATE", "MOD", "VALUE");
        var order = " sort_order: " + requestRandom.oneOf("ASCEND", "DESCEND");
        boolean isLimited = requestRandom.percent(35);
        var revision = requestRandom.percent(15) ? requestRandom.oneOf("-1", "-2") : requestRandom.nearNow();
        var bound = requestRandom.oneOf("min_mod", "max_mod", "min_create", "max_create");
        return keys(true)
                .maybe(25, "revision: " + revision)
                .maybe(isLimited ? 100 : 0, "limit: " + (requestRandom.below(5) - 1))
                .maybe(40, isLimited || requestRandom.percent(70) ? target + order : target)
                .maybe(20, bound + "_revision: " + requestRandom.nearNow())
                .maybe(15, "keys_only: true")
                .maybe(10, "count_only: true")
                .maybe(15, "serializable: true");
    }

    RequestRandom.Fields txn() {
        return txn(0);
    }

    /** One key, a range, or a range that is empty or has no end. */
    RequestRandom.Fields keys(boolean mayBeOpen) {
        var end = mayBeOpen && requestRandom.percent(50) ? OPEN_END : requestRandom.oneOf("b", "c", "e", "e");
        return key().maybe(60, "range_end: \"" + end + "\"");
    }

    /** One of three lease IDs, which may or may not have been granted. */
    int lease() {
        return 1 + requestRandom.below(ComparedServer.LEASES);
    }

    private RequestRandom.Fields txn(int depth) {
        return requestRandom
                .fields()
                .upTo(requestRandom.percent(50) ? 0 : 2, this::compare)
                .upTo(3, () -> operation(depth).named("success"))
                .upTo(2, () -> operation(depth).named("failure"));
    }

    private RequestRandom.Fields operation(int depth) {
        int kind = requestRandom.below(100);
        var operation = requestRandom.fields();
        if (kind < 2) {
            return operation;
        } else if (kind < 38) {
            return operation.always(put().named("request_put"));
        } else if (kind < 60) {
            return operation.always(delete().named("request_delete_range"));
        } else if (kind < 85 || depth == MAX_DEPTH) {
            return operation.always(range().named("request_range"));
        }
        return operation.always(txn(depth + 1).named("request_txn"));
    }

    private RequestField compare() {
        var operand = requestRandom.oneOf(
                "target: VERSION version: " + requestRandom.below(3),
                "target: CREATE create_revision: " + requestRandom.oneOf("0", requestRandom.nearNow()),
                "target: MOD mod_revision: " + requestRandom.nearNow(),
                "target: LEASE lease: " + requestRandom.below(3),
                "target: VALUE " + value(),
                "target: VALUE version: 1");
        return (requestRandom.percent(30) ? keys(true) : key())
                .always("result: " + requestRandom.oneOf("EQUAL", "GREATER", "LESS", "NOT_EQUAL"))
                .always(operand)
                .named("compare");
    }

    private RequestRandom.Fields key() {
        return requestRandom.fields().maybe(98, "key: \"" + requestRandom.oneOf("a", "a", "ab", "b", "c", "d") + '"');
    }

    private String value() {
        return "value: \"" + requestRandom.oneOf("", "eft", "newt", "toad") + '"';
    }
}
