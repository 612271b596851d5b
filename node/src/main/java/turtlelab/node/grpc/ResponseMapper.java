package turtlelab.node.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import turtlelab.api.DeleteRangeResponse;
import turtlelab.api.Member;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.api.ResponseOp;
import turtlelab.api.TxnResponse;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.mvcc.KeyValue;
import turtlelab.node.state.mvcc.KvResult;

/** A mapper from results to etcd's response messages. Keys and values are shared, never copied. */
public final class ResponseMapper {
    private ResponseMapper() {}

    static PutResponse put(ResponseHeader header, KvResult.Put put) {
        var response = PutResponse.newBuilder().setHeader(header);
        if (put.previous() != null) {
            response.setPrevKv(keyValue(put.previous()));
        }
        return response.build();
    }

    static DeleteRangeResponse deleted(ResponseHeader header, KvResult.Deleted deleted) {
        var response = DeleteRangeResponse.newBuilder().setHeader(header);
        response.setDeleted(deleted.count());
        deleted.previous().forEach(kv -> response.addPrevKvs(keyValue(kv)));
        return response.build();
    }

    static RangeResponse ranged(ResponseHeader header, KvResult.Ranged ranged) {
        var response = RangeResponse.newBuilder().setHeader(header);
        response.setMore(ranged.more()).setCount(ranged.count());
        for (var kv : ranged.keyValues()) {
            response.addKvs(keyValue(kv));
        }
        return response.build();
    }

    static TxnResponse txn(ResponseHeader header, KvResult.TxnDone txn) {
        var response = TxnResponse.newBuilder().setHeader(header);
        response.setSucceeded(txn.succeeded());
        txn.responses().forEach(result -> response.addResponses(nested(result)));
        return response.build();
    }

    static List<Member> members(List<MemberInfo> members) {
        return members.stream().map(ResponseMapper::member).toList();
    }

    static Member member(MemberInfo member) {
        return Member.newBuilder()
                .setID(member.id().value())
                .setName(member.name())
                .addAllPeerURLs(member.peerUrls())
                .addAllClientURLs(member.clientUrls())
                .setIsLearner(member.learner())
                .build();
    }

    /**
     * A response inside a transaction. Its header has only the revision; a nested txn's is empty.
     */
    private static ResponseOp nested(KvResult result) {
        var op = ResponseOp.newBuilder();
        return switch (result) {
            case KvResult.Put put ->
                op.setResponsePut(put(at(put.revision()), put)).build();
            case KvResult.Deleted deleted ->
                op.setResponseDeleteRange(deleted(at(deleted.revision()), deleted))
                        .build();
            case KvResult.Ranged ranged ->
                op.setResponseRange(ranged(at(ranged.revision()), ranged)).build();
            case KvResult.TxnDone txn ->
                op.setResponseTxn(txn(ResponseHeader.getDefaultInstance(), txn)).build();
        };
    }

    private static ResponseHeader at(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    /** A version of a key. */
    public static turtlelab.api.KeyValue keyValue(KeyValue kv) {
        return turtlelab.api.KeyValue.newBuilder()
                .setKey(bytes(kv.key()))
                .setCreateRevision(kv.createRevision())
                .setModRevision(kv.modRevision())
                .setVersion(kv.version())
                .setValue(bytes(kv.value()))
                .setLease(kv.lease())
                .build();
    }

    private static ByteString bytes(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.raw());
    }
}
