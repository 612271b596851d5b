package turtlelab.node.stress.search;

import com.google.common.base.Strings;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Random;
import turtlelab.api.TxnRequest;

/** The keys that a search stores before it sends its requests. */
record DataShape(int keys, int nameBytes, int valueBytes, boolean hasLease) {
    static final String PREFIX = "k";
    static final long LEASE = 1;

    private static final int MAX_TXN_BYTES = 1_000_000;
    private static final int MAX_TXN_OPERATIONS = 128;

    /** Each shape either is larger than the heap, or fills much of the budget for data, or is quick to write. */
    static DataShape pick(Random random) {
        boolean hasLease = random.nextBoolean();
        return RequestGenerator.pick(
                random,
                List.of(
                        new DataShape(4, 16, 1_000_000, hasLease),
                        new DataShape(70, 16, 1_500_000, hasLease),
                        new DataShape(10_000, 16, 10_000, hasLease),
                        new DataShape(150_000, 16, 10, hasLease),
                        new DataShape(hasLease ? 380 : 600, 100_000, 10, hasLease)));
    }

    ByteString key(int number) {
        return ByteString.copyFromUtf8(Strings.padEnd(PREFIX + "/" + number, nameBytes, '/'));
    }

    /** The effort of reading all keys, in bytes; a key costs about as much as a kilobyte of values. */
    long readCost() {
        return (long) keys * (1_000 + nameBytes + valueBytes);
    }

    int keysPerTxn() {
        return Math.clamp(MAX_TXN_BYTES / (nameBytes + valueBytes), 1, MAX_TXN_OPERATIONS);
    }

    TxnRequest txnFrom(int first) {
        var value = ByteString.copyFrom(new byte[valueBytes]);
        var txn = TxnRequest.newBuilder();
        for (int number = first; number < Math.min(keys, first + keysPerTxn()); number++) {
            txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(key(number))
                    .setValue(value)
                    .setLease(hasLease ? LEASE : 0);
        }
        return txn.build();
    }
}
