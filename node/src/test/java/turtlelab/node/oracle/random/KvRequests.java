package turtlelab.node.oracle.random;

/**
 * A generator of v3 reads, writes and transactions on a few keys, so that they conflict, with some invalid input. It avoids the cases in {@code docs/differences-from-etcd.md}.
 */
final class KvRequests {
    private static final String OPEN_END = "\\000";
    private static final int DEEPEST = 2;

    private final Dice dice;

    /**
 * A request has either open-ended deletes or puts that keep the value or lease. Both in one transaction can crash etcd.
 */
    private final boolean deletesOpenly;

    /** For one request. */
    KvRequests(Dice dice) {
        this.dice = dice;
        this.deletesOpenly = dice.percent(50);
    }

    Dice.Fields put() {
        var put = key().maybe(30, "prev_kv: true");
        boolean keepsValue = !deletesOpenly && dice.percent(20);
        boolean keepsLease = !deletesOpenly && dice.percent(15);
        return put.maybe(keepsValue ? 10 : 90, value())
                .maybe(keepsLease ? 10 : 25, "lease: " + lease())
                .maybe(keepsValue ? 100 : 0, "ignore_value: true")
                .maybe(keepsLease ? 100 : 0, "ignore_lease: true");
    }

    Dice.Fields delete() {
        return keys(deletesOpenly).maybe(40, "prev_kv: true");
    }

    Dice.Fields range() {
        var target = "sort_target: " + dice.oneOf("KEY", "VERSION", "CREATE", "MOD", "VALUE");
        var order = " sort_order: " + dice.oneOf("ASCEND", "DESCEND");
        boolean isLimited = dice.percent(35);
        var revision = dice.percent(15) ? dice.oneOf("-1", "-2") : dice.nearNow();
        var bound = dice.oneOf("min_mod", "max_mod", "min_create", "max_create");
        return keys(true)
                .maybe(25, "revision: " + revision)
                .maybe(isLimited ? 100 : 0, "limit: " + (dice.below(5) - 1))
                .maybe(40, isLimited || dice.percent(70) ? target + order : target)
                .maybe(20, bound + "_revision: " + dice.nearNow())
                .maybe(15, "keys_only: true")
                .maybe(10, "count_only: true")
                .maybe(15, "serializable: true");
    }

    Dice.Fields txn() {
        return txn(0);
    }

    /** One key, a range, or a range that is empty or has no end. */
    Dice.Fields keys(boolean mayBeOpen) {
        var end = mayBeOpen && dice.percent(50) ? OPEN_END : dice.oneOf("b", "c", "e", "e");
        return key().maybe(60, "range_end: \"" + end + "\"");
    }

    /**
 * One of three lease IDs, which may or may not have been granted.
 */
    int lease() {
        return 1 + dice.below(Side.LEASES);
    }

    private Dice.Fields txn(int depth) {
        return dice.fields()
                .upTo(dice.percent(50) ? 0 : 2, this::compare)
                .upTo(3, () -> operation(depth).named("success"))
                .upTo(2, () -> operation(depth).named("failure"));
    }

    private Dice.Fields operation(int depth) {
        int kind = dice.below(100);
        var operation = dice.fields();
        if (kind < 2) {
            return operation;
        } else if (kind < 38) {
            return operation.always(put().named("request_put"));
        } else if (kind < 60) {
            return operation.always(delete().named("request_delete_range"));
        } else if (kind < 85 || depth == DEEPEST) {
            return operation.always(range().named("request_range"));
        }
        return operation.always(txn(depth + 1).named("request_txn"));
    }

    private Field compare() {
        var operand =
                dice.oneOf(
                        "target: VERSION version: " + dice.below(3),
                        "target: CREATE create_revision: " + dice.oneOf("0", dice.nearNow()),
                        "target: MOD mod_revision: " + dice.nearNow(),
                        "target: LEASE lease: " + dice.below(3),
                        "target: VALUE " + value(),
                        "target: VALUE version: 1");
        return (dice.percent(30) ? keys(true) : key())
                .always("result: " + dice.oneOf("EQUAL", "GREATER", "LESS", "NOT_EQUAL"))
                .always(operand)
                .named("compare");
    }

    private Dice.Fields key() {
        return dice.fields().maybe(98, "key: \"" + dice.oneOf("a", "a", "ab", "b", "c", "d") + '"');
    }

    private String value() {
        return "value: \"" + dice.oneOf("", "eft", "newt", "toad") + '"';
    }
}
