package turtlelab.labctl.fault.traffic;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.PutRequest;
import turtlelab.api.TxnRequest;

/**
 * What tells a repeated write from a new one, without keeping its values.
 *
 * @param request the hash of the whole request, with its comparisons
 * @param values the hash of the values that it puts; 0 if it puts none, or only empty ones
 */
public record WriteDigest(Form form, long request, long values) {
    public static final WriteDigest NONE = new WriteDigest(Form.NONE, 0, 0);

    /** The kind of request. A transaction that cannot write is none. */
    public enum Form {
        NONE,
        PUT,
        DELETE,
        TRANSACTION
    }

    static WriteDigest of(Message request) {
        var writes = new ArrayList<Message>();
        collectWrites(request, writes);
        if (writes.isEmpty()) {
            return NONE;
        }
        var values = ByteString.EMPTY;
        for (var write : writes) {
            if (write instanceof PutRequest put) {
                values = values.concat(put.getValue());
            }
        }
        var form = switch (request) {
            case PutRequest _ -> Form.PUT;
            case DeleteRangeRequest _ -> Form.DELETE;
            default -> Form.TRANSACTION;
        };
        return new WriteDigest(form, hash(request.toByteString()), values.isEmpty() ? 0 : hash(values));
    }

    private static void collectWrites(Message request, List<Message> writes) {
        if (request instanceof TxnRequest txn) {
            txn.getSuccessList().forEach(it -> collectWrites(CallDescriber.requestOf(it), writes));
            txn.getFailureList().forEach(it -> collectWrites(CallDescriber.requestOf(it), writes));
        } else if (request instanceof PutRequest || request instanceof DeleteRangeRequest) {
            writes.add(request);
        }
    }

    private static long hash(ByteString bytes) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray()))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
