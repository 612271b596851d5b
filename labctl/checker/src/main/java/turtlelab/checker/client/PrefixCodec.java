package turtlelab.checker.client;

import com.google.protobuf.ByteString;
import java.util.List;
import turtlelab.api.Compare;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.Event;
import turtlelab.api.KeyValue;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.TxnRequest;
import turtlelab.api.WatchRequest;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;

/** A converter between requests and etcd's messages that prefixes every key. */
record PrefixCodec(String text) {

    ByteString key(String key) {
        return ByteString.copyFromUtf8(text + key);
    }

    /** The range end for a key; the prefix ends in a slash, so "" selects all keys. */
    ByteString rangeEnd(String key) {
        var fullKey = text + key;
        return fullKey.endsWith("/")
                ? ByteString.copyFromUtf8(fullKey.substring(0, fullKey.length() - 1) + "0")
                : ByteString.EMPTY;
    }

    RangeRequest range(String key, OpRequest request) {
        return RangeRequest.newBuilder()
                .setKey(key(key))
                .setRangeEnd(rangeEnd(key))
                .setSerializable(request.verb() == OpRequest.Type.SERIALIZABLE)
                .setRevision(request.revision())
                .build();
    }

    PutRequest put(OpRequest.Write write, long lease) {
        return PutRequest.newBuilder()
                .setKey(key(write.key()))
                .setValue(ByteString.copyFromUtf8(write.value()))
                .setLease(lease)
                .build();
    }

    DeleteRangeRequest delete(String key) {
        return DeleteRangeRequest.newBuilder()
                .setKey(key(key))
                .setRangeEnd(rangeEnd(key))
                .build();
    }

    TxnRequest txn(OpRequest request) {
        var txn = TxnRequest.newBuilder();
        for (var guard : request.guards()) {
            txn.addCompareBuilder()
                    .setKey(key(guard.key()))
                    .setTarget(Compare.CompareTarget.MOD)
                    .setModRevision(guard.revision());
        }
        for (var key : request.reads()) {
            txn.addSuccessBuilder().setRequestRange(range(key, request));
            txn.addFailureBuilder().setRequestRange(range(key, request));
        }
        request.writes().forEach(it -> txn.addSuccessBuilder().setRequestPut(put(it, request.lease())));
        return txn.build();
    }

    /** A key after all that are text, so that a deletion from it on reaches no user's key. */
    ByteString lastKey() {
        return ByteString.fromHex("ffffffffffffffff").concat(key(""));
    }

    /** etcd refuses a put into a deleted range, unless that range has no end. */
    TxnRequest rewrite() {
        var txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(lastKey()).setRangeEnd(ByteString.fromHex("00"));
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(lastKey());
        return txn.build();
    }

    WatchRequest watch(String key, long revision) {
        var watch = WatchRequest.newBuilder();
        watch.getCreateRequestBuilder()
                .setKey(key(key))
                .setRangeEnd(rangeEnd(key))
                .setStartRevision(revision);
        return watch.build();
    }

    List<OpReply.Pair> pairs(RangeResponse found) {
        return found.getKvsList().stream()
                .map(it -> new OpReply.Pair(name(it), it.getValue().toStringUtf8(), it.getModRevision()))
                .toList();
    }

    ObservedChange change(Event event) {
        var pair = event.getKv();
        long version = event.getType() == Event.EventType.DELETE ? 0 : pair.getVersion();
        return new ObservedChange(
                pair.getModRevision(), name(pair), pair.getValue().toStringUtf8(), version, pair.getLease());
    }

    private String name(KeyValue pair) {
        var key = pair.getKey().toStringUtf8();
        return key.startsWith(text) ? key.substring(text.length()) : key;
    }
}
