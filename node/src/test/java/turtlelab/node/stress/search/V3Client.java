package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.function.Supplier;
import turtlelab.api.AlarmRequest;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.api.TxnRequest;

/** The well-behaved v3 client that prepares and inspects a node's data. */
record V3Client(SearchedNode node) {
    static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    /** Returns the revision of a linearizable read, as soon as the node serves one. */
    long awaitRevision() {
        var read = RangeRequest.newBuilder().setKey(ALL_KEYS).build();
        return node.await(
                "the node serves a read",
                () -> {
                    disarmAlarms();
                    return kv().range(read).getHeader().getRevision();
                },
                it -> it > 0);
    }

    /** Writes the first keys of a shape, up to the first refusal. */
    void store(DataShape data, int keys) {
        var lease = LeaseGrantRequest.newBuilder()
                .setID(DataShape.LEASE)
                .setTTL(100_000)
                .build();
        tryCall(() -> LeaseGrpc.newBlockingStub(node.channel()).leaseGrant(lease));
        for (int first = 0; first < Math.min(keys, data.keys()); first += data.keysPerTxn()) {
            var txn = data.txnFrom(first);
            if (!tryCall(() -> kv().txn(txn))) {
                return;
            }
        }
    }

    void deleteAll() {
        var all = DeleteRangeRequest.newBuilder()
                .setKey(ALL_KEYS)
                .setRangeEnd(ALL_KEYS)
                .build();
        tryCall(() -> kv().deleteRange(all));
    }

    /** Leaves one small key. The second compaction drops the deletions, which the first has to keep. */
    void discardData() {
        awaitRevision();
        deleteAll();
        compact();
        var put = PutRequest.newBuilder().setKey(ALL_KEYS).build();
        node.await(
                "the node accepts a put",
                () -> {
                    disarmAlarms();
                    return kv().put(put);
                },
                PutResponse::hasHeader);
        compact();
    }

    void compact() {
        var compaction = CompactionRequest.newBuilder()
                .setRevision(awaitRevision())
                .setPhysical(true)
                .build();
        tryCall(() -> kv().compact(compaction));
    }

    private void disarmAlarms() {
        var maintenance = MaintenanceGrpc.newBlockingStub(node.channel());
        for (var alarm : maintenance.alarm(AlarmRequest.getDefaultInstance()).getAlarmsList()) {
            var _ = maintenance.alarm(AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(alarm.getMemberID())
                    .setAlarm(alarm.getAlarm())
                    .build());
        }
    }

    /** Makes a call that needs much of the budgets for requests and responses, and returns the response's size. */
    int exchangeLargeMessages() {
        var txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(ALL_KEYS)
                .setValue(ByteString.copyFrom(new byte[1_500_000]));
        for (int i = 0; i < 5; i++) {
            txn.addSuccessBuilder().getRequestRangeBuilder().setKey(ALL_KEYS);
        }
        return kv().withMaxInboundMessageSize(Integer.MAX_VALUE)
                .txn(txn.build())
                .getSerializedSize();
    }

    /** Grants a lease with one key, unless the node is full. */
    void putWithLease(long lease, long ttlSeconds) {
        var grant =
                LeaseGrantRequest.newBuilder().setID(lease).setTTL(ttlSeconds).build();
        var put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("expiring/" + lease))
                .setLease(lease);
        if (tryCall(() -> LeaseGrpc.newBlockingStub(node.channel()).leaseGrant(grant))) {
            tryCall(() -> kv().put(put.build()));
        }
    }

    long countExpiringKeys() {
        var range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("expiring/"))
                .setRangeEnd(ByteString.copyFromUtf8("expiring0"));
        return kv().range(range.setCountOnly(true).build()).getCount();
    }

    private boolean tryCall(Supplier<?> call) {
        try {
            var _ = call.get();
            return true;
        } catch (StatusRuntimeException e) {
            node.assertAlive();
            assertThat(e.getStatus().getDescription()).matches(RefusalCheck::isDocumented, "a documented refusal");
            return false;
        }
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(node.channel());
    }
}
