package turtlelab.labctl.fault.traffic;

import com.google.protobuf.Message;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.AuthenticateResponse;
import turtlelab.api.CampaignRequest;
import turtlelab.api.CampaignResponse;
import turtlelab.api.CompactionRequest;
import turtlelab.api.CompactionResponse;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.DeleteRangeResponse;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.LeaseRevokeRequest;
import turtlelab.api.LeaseRevokeResponse;
import turtlelab.api.LeaseTimeToLiveRequest;
import turtlelab.api.LeaseTimeToLiveResponse;
import turtlelab.api.LockRequest;
import turtlelab.api.LockResponse;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.TxnRequest;
import turtlelab.api.TxnResponse;
import turtlelab.api.UnlockRequest;
import turtlelab.api.UnlockResponse;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;

/**
 * The calls of the v3 API whose messages are decoded. Of any other call, only the path and the outcome are recorded.
 */
enum EtcdMethod {
    RANGE("/etcdserverpb.KV/Range", "kv/range", RangeRequest.getDefaultInstance(), RangeResponse.getDefaultInstance()),
    PUT("/etcdserverpb.KV/Put", "kv/put", PutRequest.getDefaultInstance(), PutResponse.getDefaultInstance()),
    DELETE(
            "/etcdserverpb.KV/DeleteRange",
            "kv/deleterange",
            DeleteRangeRequest.getDefaultInstance(),
            DeleteRangeResponse.getDefaultInstance()),
    TXN("/etcdserverpb.KV/Txn", "kv/txn", TxnRequest.getDefaultInstance(), TxnResponse.getDefaultInstance()),
    COMPACT(
            "/etcdserverpb.KV/Compact",
            "kv/compaction",
            CompactionRequest.getDefaultInstance(),
            CompactionResponse.getDefaultInstance()),
    WATCH("/etcdserverpb.Watch/Watch", "watch", WatchRequest.getDefaultInstance(), WatchResponse.getDefaultInstance()),
    GRANT(
            "/etcdserverpb.Lease/LeaseGrant",
            "lease/grant",
            LeaseGrantRequest.getDefaultInstance(),
            LeaseGrantResponse.getDefaultInstance()),
    REVOKE(
            "/etcdserverpb.Lease/LeaseRevoke",
            "lease/revoke",
            LeaseRevokeRequest.getDefaultInstance(),
            LeaseRevokeResponse.getDefaultInstance()),
    KEEP_ALIVE(
            "/etcdserverpb.Lease/LeaseKeepAlive",
            "lease/keepalive",
            LeaseKeepAliveRequest.getDefaultInstance(),
            LeaseKeepAliveResponse.getDefaultInstance()),
    TIME_TO_LIVE(
            "/etcdserverpb.Lease/LeaseTimeToLive",
            "lease/timetolive",
            LeaseTimeToLiveRequest.getDefaultInstance(),
            LeaseTimeToLiveResponse.getDefaultInstance()),
    LOCK("/v3lockpb.Lock/Lock", "lock/lock", LockRequest.getDefaultInstance(), LockResponse.getDefaultInstance()),
    UNLOCK(
            "/v3lockpb.Lock/Unlock",
            "lock/unlock",
            UnlockRequest.getDefaultInstance(),
            UnlockResponse.getDefaultInstance()),
    CAMPAIGN(
            "/v3electionpb.Election/Campaign",
            "election/campaign",
            CampaignRequest.getDefaultInstance(),
            CampaignResponse.getDefaultInstance()),
    AUTHENTICATE(
            "/etcdserverpb.Auth/Authenticate",
            "auth/authenticate",
            AuthenticateRequest.getDefaultInstance(),
            AuthenticateResponse.getDefaultInstance());

    /** The gateway has three names for its version, and serves some calls of leases also below {@code kv}. */
    private static final Pattern GATEWAY_PREFIX = Pattern.compile("^/v3(alpha|beta)?/(kv/(?=lease))?");

    private final String grpcPath;
    private final String gatewayPath;
    final Message request;
    final Message response;

    EtcdMethod(String grpcPath, String gatewayPath, Message request, Message response) {
        this.grpcPath = grpcPath;
        this.gatewayPath = gatewayPath;
        this.request = request;
        this.response = response;
    }

    static Optional<EtcdMethod> find(String path) {
        var rest = GATEWAY_PREFIX.matcher(path).replaceFirst("");
        return Stream.of(values())
                .filter(it -> it.grpcPath.equals(path) || it.gatewayPath.equals(rest))
                .findFirst();
    }

    String label() {
        return gatewayPath;
    }
}
