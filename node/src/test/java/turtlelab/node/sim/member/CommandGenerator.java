package turtlelab.node.sim.member;

import java.util.List;
import java.util.random.RandomGenerator;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.Compare;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.v2.V2Command;

/** A generator of random commands of every kind, over few keys so that they conflict. */
final class CommandGenerator {
    private static final int KEYS = 8;
    private static final int LEASES = 4;
    private static final int LARGE = 6_000;

    private final RandomGenerator random;
    private final ReferenceState referenceState;

    CommandGenerator(RandomGenerator random, ReferenceState referenceState) {
        this.random = random;
        this.referenceState = referenceState;
    }

    /**
     * The next command.
     *
     * @param number a unique number that identifies its value
     * @param term the term in which the target member leads, if it does
     */
    Command next(long number, long term) {
        return switch (random.nextInt(20)) {
            case 0 -> new Command.GrantLease(lease(), 5);
            case 1 -> new Command.RevokeLease(lease());
            case 2 -> new Command.ExpireLeases(List.of(lease(), lease()), term);
            case 3 -> write(new Operation.Delete(KeyRange.single(key()), random.nextBoolean()));
            case 4 -> write(new Operation.Delete(new KeyRange(key(), key()), true));
            case 5, 6, 7, 8 -> write(compareAndSwap(number));
            case 9 -> new Command.Compact(referenceState.state().kv().revision() - random.nextInt(4));
            case 10, 11 -> v2(new V2Command.Set(path(), file(number)));
            case 12 -> v2(new V2Command.CreateInOrder("/queue", file(number)));
            case 13 -> v2(new V2Command.Delete(path(), false, false));
            case 14 -> v2(new V2Command.CompareAndSwap(path(), condition(), file(number)));
            case 15 -> write(new Operation.Put(key(), value(number), lease(), true, false, false));
            default -> write(put(number));
        };
    }

    /** A value that identifies a request. */
    static Bytes marker(long number) {
        return Bytes.utf8("#" + number + ";");
    }

    /** A compare-and-swap on the version, as in a client's counter. */
    private Operation compareAndSwap(long number) {
        var key = key();
        var version = random.nextInt(4);
        var guard = new Compare(
                KeyRange.single(key),
                random.nextBoolean() ? Compare.Relation.LESS : Compare.Relation.EQUAL,
                new Compare.Operand.Version(version));
        return new Operation.Txn(
                List.of(guard),
                List.of(new Operation.Put(key, value(number), 0, false, false, false)),
                List.of(new Operation.Put(Bytes.utf8("else"), value(number), 0, true, false, false)));
    }

    private Operation put(long number) {
        return new Operation.Put(key(), value(number), 0, false, false, false);
    }

    private Bytes value(long number) {
        var marker = "#" + number + ";";
        return Bytes.utf8(random.nextInt(8) == 0 ? marker + "x".repeat(LARGE) : marker);
    }

    private static Command write(Operation operation) {
        return new Command.Write(operation);
    }

    private static Command v2(V2Command command) {
        return new Command.V2(command);
    }

    private static V2Command.Content file(long number) {
        return V2Command.Content.file("#" + number + ";");
    }

    private V2Command.Condition condition() {
        return new V2Command.Condition(null, referenceState.state().v2().index() - random.nextInt(6));
    }

    private Bytes key() {
        return Bytes.utf8("k" + random.nextInt(KEYS));
    }

    private String path() {
        return "/d/" + random.nextInt(KEYS);
    }

    private long lease() {
        return random.nextInt(LEASES) + 1L;
    }
}
