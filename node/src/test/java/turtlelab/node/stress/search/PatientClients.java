package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import turtlelab.api.RangeRequest;
import turtlelab.api.TxnRequest;

/**
 * Slow clients whose responses have a known size, each within the limit for one response, but far beyond the budget
 * together. Each must get its response unless its request is refused, and no refusal may follow an applied write.
 */
record PatientClients(V3Client v3, BurstRunner bursts) {
    private static final int CLIENTS = 24;
    private static final int KEYS = 600;
    private static final int KEYS_PER_TXN = 100;
    private static final int KEYS_READ_BY_WRITER = 150;
    private static final int VALUE_BYTES = 10_000;

    /** The version of this key counts the writes that were applied. */
    private static final ByteString COUNTER = ByteString.copyFromUtf8("applied");

    /** Generated requests never reach these keys, since their ranges begin after them. */
    private static final RangeRequest LIST = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("a/"))
            .setRangeEnd(ByteString.copyFromUtf8("a0"))
            .build();

    private static final String REFUSED_REQUEST = ".*(too many requests|database space exceeded).*";
    private static final String UNKNOWN_OUTCOME = ".*request timed out.*";

    void storeKeys() {
        var value = ByteString.copyFrom(new byte[VALUE_BYTES]);
        for (int first = 0; first < KEYS; first += KEYS_PER_TXN) {
            var txn = TxnRequest.newBuilder();
            for (int number = first; number < first + KEYS_PER_TXN; number++) {
                var key = ByteString.copyFromUtf8("a/" + number);
                txn.addSuccessBuilder().getRequestPutBuilder().setKey(key).setValue(value);
            }
            var _ = v3.kv().txn(txn.build());
        }
    }

    void assertServed(Burst.Transport transport) throws IOException, InterruptedException {
        var findings = new ArrayList<>(findMissingResponses(start("Range", LIST, transport), KEYS));

        var txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(COUNTER);
        txn.addSuccessBuilder().setRequestRange(LIST.toBuilder().setLimit(KEYS_READ_BY_WRITER));
        long before = countWrites();
        var writers = start("Txn", txn.build(), transport);
        findings.addAll(findMissingResponses(writers, KEYS_READ_BY_WRITER));
        long refusedButApplied = countWrites() - before - countServed(writers) - countErrors(writers, UNKNOWN_OUTCOME);
        if (refusedButApplied > 0) {
            findings.add(refusedButApplied + " writes were applied and then refused");
        }
        assertThat(findings).as("the findings of patient clients").isEmpty();
    }

    private BurstClients start(String method, Message request, Burst.Transport transport)
            throws IOException, InterruptedException {
        var behaviour = new Burst.Behaviour(Burst.Pace.FAST, Burst.Pace.SLOW, false, true);
        var call = new V3Call(ApiMethod.named(method), request, CLIENTS);
        return bursts.start(new Burst(call, transport, CLIENTS, 1, behaviour));
    }

    private List<String> findMissingResponses(BurstClients clients, int keys) {
        var findings = new ArrayList<String>();
        clients.errors().forEach((error, count) -> {
            boolean isTurnedAway =
                    error.startsWith(BurstClients.DISCONNECTED) && v3.node().hasRefusedConnections();
            if (!isTurnedAway && !error.matches(REFUSED_REQUEST + "|" + UNKNOWN_OUTCOME)) {
                findings.add("%d clients did not get %d keys: %s".formatted(count, keys, error));
            }
        });
        if (clients.receivedBytes() < countServed(clients) * keys * VALUE_BYTES) {
            findings.add("a response lacks some of its " + keys + " keys");
        }
        return findings;
    }

    private static long countServed(BurstClients clients) {
        return CLIENTS - countErrors(clients, "(?s).*");
    }

    private static long countErrors(BurstClients clients, String pattern) {
        return clients.errors().entrySet().stream()
                .filter(it -> it.getKey().matches(pattern))
                .mapToLong(it -> it.getValue())
                .sum();
    }

    private long countWrites() {
        var found = v3.kv().range(RangeRequest.newBuilder().setKey(COUNTER).build());
        return found.getKvsCount() == 0 ? 0 : found.getKvs(0).getVersion();
    }
}
