package turtlelab.labctl.fault.traffic;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.CampaignRequest;
import turtlelab.api.CompactionRequest;
import turtlelab.api.Compare;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.DeleteRangeResponse;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.LeaseRevokeRequest;
import turtlelab.api.LeaseTimeToLiveRequest;
import turtlelab.api.LeaseTimeToLiveResponse;
import turtlelab.api.LockRequest;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.RequestOp;
import turtlelab.api.ResponseHeader;
import turtlelab.api.TxnRequest;
import turtlelab.api.TxnResponse;
import turtlelab.api.UnlockRequest;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The translation of v3 requests and their responses into events. It reads no password and no token. */
final class CallDescriber {
    private static final int MAX_LISTED = 3;

    private CallDescriber() {}

    static TrafficEvent describeRequest(Message request) {
        return switch (request) {
            case RangeRequest it -> describeRange(it);
            case PutRequest it ->
                onKeys(
                                Kind.WRITE,
                                "put",
                                KeyRange.of(it.getKey()),
                                " = " + quote(it.getValue()) + describeLease(it.getLease()))
                        .withLease(it.getLease(), 0);
            case DeleteRangeRequest it -> onKeys(Kind.WRITE, "delete", KeyRange.of(it.getKey(), it.getRangeEnd()), "");
            case TxnRequest it -> describeTxn(it);
            case CompactionRequest it -> TrafficEvent.of(Kind.OTHER_CALL, "compact at revision " + it.getRevision());
            case LeaseGrantRequest it -> TrafficEvent.of(Kind.LEASE_GRANTED, "grant a lease of " + it.getTTL() + " s");
            case LeaseRevokeRequest it -> onLease(Kind.LEASE_REVOKED, "revoke ", it.getID());
            case LeaseKeepAliveRequest it -> onLease(Kind.LEASE_RENEWED, "keep alive ", it.getID());
            case LeaseTimeToLiveRequest it -> onLease(Kind.OTHER_CALL, "get the TTL of ", it.getID());
            case LockRequest it ->
                onKeys(Kind.OTHER_CALL, "lock", KeyRange.of(it.getName()), describeLease(it.getLease()));
            case UnlockRequest it -> onKeys(Kind.OTHER_CALL, "unlock", KeyRange.of(it.getKey()), "");
            case CampaignRequest it ->
                onKeys(Kind.OTHER_CALL, "campaign for", KeyRange.of(it.getName()), describeLease(it.getLease()));
            case AuthenticateRequest it -> TrafficEvent.of(Kind.LOGIN, "log in as " + it.getName());
            default ->
                TrafficEvent.of(Kind.OTHER_CALL, request.getDescriptorForType().getName());
        };
    }

    static TrafficEvent describeResult(TrafficEvent request, Message response) {
        var kind = request.kind();
        return switch (response) {
            case RangeResponse it -> describeRead(request, it);
            case PutResponse it -> request.withResult(kind, "applied" + at(it.getHeader()));
            case DeleteRangeResponse it ->
                request.withResult(Kind.WRITE, it.getDeleted() + " deleted" + at(it.getHeader()))
                        .withFlags(it.getDeleted() == 0 ? Set.of(Flag.NO_EFFECT) : Set.of());
            case TxnResponse it ->
                request.withResult(
                                hasWritten(it) ? Kind.WRITE : Kind.READ,
                                (it.getSucceeded() ? "succeeded" : "compare failed") + at(it.getHeader()))
                        .withRevisions(0, it.getHeader().getRevision());
            case LeaseGrantResponse it ->
                request.withResult(kind, TrafficEvent.Lease.describe(it.getID()))
                        .withLease(it.getID(), it.getTTL());
            case LeaseKeepAliveResponse it
            when it.getTTL() <= 0 -> request.withResult(Kind.LEASE_NOT_FOUND, "the lease is gone");
            case LeaseKeepAliveResponse it ->
                request.withResult(kind, "TTL " + it.getTTL() + " s").withLease(it.getID(), it.getTTL());
            case LeaseTimeToLiveResponse it -> request.withResult(kind, it.getTTL() + " s");
            default -> request.withResult(kind, "OK");
        };
    }

    private static TrafficEvent describeRange(RangeRequest request) {
        long revision = Math.max(0, request.getRevision());
        boolean mayBeStale = request.getSerializable() && revision == 0;
        var options = (revision > 0 ? " as of revision " + revision : "")
                + (request.getSerializable() ? " (serializable)" : "");
        return onKeys(
                        mayBeStale ? Kind.SERIALIZABLE_READ : Kind.READ,
                        "get",
                        KeyRange.of(request.getKey(), request.getRangeEnd()),
                        options)
                .withRevisions(0, revision)
                .withFlags(request.getCountOnly() ? Set.of(Flag.COUNT_ONLY) : Set.of());
    }

    private static TrafficEvent describeRead(TrafficEvent request, RangeResponse response) {
        long count = Math.max(response.getCount(), response.getKvsCount());
        var found = count + (count == 1 ? " key" : " keys");
        if (count == 1 && response.getKvsCount() == 1) {
            found += ", " + quote(response.getKvs(0).getValue());
        }
        long asked = request.revisions().last();
        var read = request.withResult(request.kind(), found + at(response.getHeader()))
                .withRevisions(0, asked > 0 ? asked : response.getHeader().getRevision());
        if (!response.getMore() || response.getKvsCount() == 0 || request.keys().isEmpty()) {
            return read;
        }
        // One page of a listing says nothing about the keys after it.
        return read.withKeys(
                request.keys().getFirst().upTo(response.getKvsList().getLast().getKey()));
    }

    private static TrafficEvent describeTxn(TxnRequest txn) {
        var text = new StringBuilder("txn");
        var keys = new ArrayList<KeyRange>();
        if (txn.getCompareCount() > 0) {
            text.append(" if ").append(list(txn.getCompareList(), CallDescriber::describeCompare));
        }
        Function<RequestOp, String> operation = it -> {
            var event = describeRequest(requestOf(it));
            keys.addAll(event.keys());
            return event.text();
        };
        if (txn.getSuccessCount() > 0) {
            text.append(" then ").append(list(txn.getSuccessList(), operation));
        }
        if (txn.getFailureCount() > 0) {
            text.append(" else ").append(list(txn.getFailureList(), operation));
        }
        var event = TrafficEvent.of(Kind.WRITE, text.toString(), keys.toArray(KeyRange[]::new));
        boolean isComplete =
                event.keys().containsAll(keys) && Math.max(txn.getSuccessCount(), txn.getFailureCount()) <= MAX_LISTED;
        return event.withFlags(isComplete ? Set.of() : Set.of(Flag.MORE_KEYS));
    }

    static Message requestOf(RequestOp operation) {
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> operation.getRequestRange();
            case REQUEST_PUT -> operation.getRequestPut();
            case REQUEST_DELETE_RANGE -> operation.getRequestDeleteRange();
            case REQUEST_TXN, REQUEST_NOT_SET -> operation.getRequestTxn();
        };
    }

    private static String describeCompare(Compare compare) {
        var operator = switch (compare.getResult()) {
            case EQUAL -> "=";
            case GREATER -> ">";
            case LESS -> "<";
            case NOT_EQUAL -> "!=";
            case UNRECOGNIZED -> "?";
        };
        Object operand = switch (compare.getTarget()) {
            case VERSION -> compare.getVersion();
            case CREATE -> compare.getCreateRevision();
            case MOD -> compare.getModRevision();
            case VALUE -> quote(compare.getValue());
            case LEASE -> Long.toHexString(compare.getLease());
            case UNRECOGNIZED -> "?";
        };
        return "%s(%s) %s %s"
                .formatted(
                        compare.getTarget().name().toLowerCase(Locale.ROOT),
                        KeyRange.of(compare.getKey(), compare.getRangeEnd()).describe(),
                        operator,
                        operand);
    }

    private static boolean hasWritten(TxnResponse txn) {
        return txn.getResponsesList().stream()
                .anyMatch(it -> it.hasResponsePut() || it.hasResponseDeleteRange() || hasWritten(it.getResponseTxn()));
    }

    /** The first few items, and the number of the others. */
    static <T> String list(List<T> items, Function<T, String> describer) {
        var first = items.stream().limit(MAX_LISTED).map(describer).collect(Collectors.joining(", "));
        return items.size() > MAX_LISTED ? "%s and %d more".formatted(first, items.size() - MAX_LISTED) : first;
    }

    private static TrafficEvent onKeys(Kind kind, String verb, KeyRange keys, String rest) {
        return TrafficEvent.of(kind, verb + " " + keys.describe() + rest, keys);
    }

    private static TrafficEvent onLease(Kind kind, String verb, long id) {
        return TrafficEvent.of(kind, verb + TrafficEvent.Lease.describe(id)).withLease(id, 0);
    }

    private static String describeLease(long id) {
        return id == 0 ? "" : " with " + TrafficEvent.Lease.describe(id);
    }

    private static String at(ResponseHeader header) {
        return " at revision " + header.getRevision();
    }

    private static String quote(ByteString value) {
        return TrafficEvent.quoteValue(value.toStringUtf8());
    }
}
