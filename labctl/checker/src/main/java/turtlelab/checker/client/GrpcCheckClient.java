package turtlelab.checker.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DefragmentRequest;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.HashKVRequest;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseRevokeRequest;
import turtlelab.api.LockGrpc;
import turtlelab.api.LockRequest;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.RangeRequest;
import turtlelab.api.ResponseHeader;
import turtlelab.api.StatusRequest;
import turtlelab.api.StatusResponse;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.grpc.GrpcChannels;
import turtlelab.common.client.grpc.LoginInterceptor;

/** A client of one member over etcd's v3 gRPC API. */
public final class GrpcCheckClient implements CheckClient {

    private static final int SMALL_WINDOW_BYTES = 8 << 10;
    private static final Duration HASH_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration KEEPALIVE_STREAM_TIMEOUT = Duration.ofSeconds(15);

    private final String name;
    private final ManagedChannel channel;
    private final ManagedChannel congested;
    private final ClientConfig config;
    private final PrefixCodec prefix;

    /**
     * Connects to the first endpoint on first use. After the timeout, a request's outcome is
     * unknown.
     *
     * @param prefix the prefix of all keys; ends in a slash
     */
    public GrpcCheckClient(String name, ClientConfig config, String prefix) {
        this.name = name;
        this.config = config;
        this.prefix = new PrefixCodec(prefix);
        channel = channelTo(config).build();
        congested = channelTo(config).flowControlWindow(SMALL_WINDOW_BYTES).build();
    }

    private static NettyChannelBuilder channelTo(ClientConfig config) {
        return GrpcChannels.to(config.endpoints().getFirst(), config.credentials())
                .disableRetry();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public OpReply send(OpRequest request) {
        try {
            return execute(request);
        } catch (StatusRuntimeException e) {
            var code = e.getStatus().getCode();
            if (e.getCause() instanceof ConnectException) {
                channel.resetConnectBackoff(); // reconnect as soon as the member is back
                return OpReply.error(OpReply.Outcome.FAILED, "no connection");
            }
            var why = code == Status.Code.DEADLINE_EXCEEDED
                    ? "timed out"
                    : String.valueOf(e.getStatus().getDescription());
            // Even "database space exceeded" may be returned for a write that was applied.
            return OpReply.error(
                    OpReply.Rejection.of(why).isPresent() ? OpReply.Outcome.FAILED : OpReply.Outcome.UNKNOWN, why);
        }
    }

    private OpReply execute(OpRequest request) {
        long lease = request.lease();
        return switch (request.verb()) {
            case GET, SERIALIZABLE -> read(request);
            case PUT ->
                at(
                        call(KVGrpc.getPutMethod(), prefix.put(request.writes().getFirst(), lease))
                                .getHeader(),
                        true);
            case DELETE -> {
                var done = call(
                        KVGrpc.getDeleteRangeMethod(),
                        prefix.delete(request.writes().getFirst().key()));
                yield at(done.getHeader(), done.getDeleted() > 0);
            }
            case TXN -> txn(request);
            case GRANT -> {
                var grant = LeaseGrantRequest.newBuilder().setID(lease).setTTL(request.ttl());
                yield OpReply.ofLease(
                        call(LeaseGrpc.getLeaseGrantMethod(), grant.build()).getTTL());
            }
            case KEEPALIVE -> {
                var once = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
                yield OpReply.ofLease(
                        call(LeaseGrpc.getLeaseKeepAliveMethod(), once).getTTL());
            }
            case REVOKE -> {
                var revoke = LeaseRevokeRequest.newBuilder().setID(lease).build();
                yield at(call(LeaseGrpc.getLeaseRevokeMethod(), revoke).getHeader(), false);
            }
            case LOCK -> lock(request);
            case COMPACT -> compact(request.revision());
            case REWRITE -> at(call(KVGrpc.getTxnMethod(), prefix.rewrite()).getHeader(), false);
            case READ_REWRITTEN -> readRewritten();
            case DELETE_REWRITTEN -> {
                var delete =
                        DeleteRangeRequest.newBuilder().setKey(prefix.lastKey()).build();
                yield at(call(KVGrpc.getDeleteRangeMethod(), delete).getHeader(), false);
            }
            case DEFRAGMENT -> defragment();
        };
    }

    private OpReply lock(OpRequest request) {
        var lock =
                LockRequest.newBuilder().setName(prefix.key(request.lockName())).setLease(request.lease());
        var limit = config.timeout().plusSeconds(request.ttl());
        return at(call(LockGrpc.getLockMethod(), lock.build(), limit).getHeader(), false);
    }

    private OpReply compact(long revision) {
        var compact = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
        return at(call(KVGrpc.getCompactMethod(), compact.build()).getHeader(), false);
    }

    private OpReply defragment() {
        var all = DefragmentRequest.getDefaultInstance();
        return at(call(MaintenanceGrpc.getDefragmentMethod(), all).getHeader(), false);
    }

    private OpReply read(OpRequest request) {
        var found = call(KVGrpc.getRangeMethod(), prefix.range(request.reads().getFirst(), request));
        return OpReply.at(found.getHeader().getRevision(), false, prefix.pairs(found));
    }

    private OpReply readRewritten() {
        var found = call(
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder().setKey(prefix.lastKey()).build());
        var seen = found.getKvsList().stream().map(it -> new OpReply.Pair("the last key", "", it.getModRevision()));
        return OpReply.at(found.getHeader().getRevision(), false, seen.toList());
    }

    private OpReply txn(OpRequest request) {
        var done = call(KVGrpc.getTxnMethod(), prefix.txn(request));
        var seen = done.getResponsesList().stream().flatMap(it -> prefix.pairs(it.getResponseRange()).stream());
        boolean wrote = done.getSucceeded() && !request.writes().isEmpty();
        return OpReply.at(done.getHeader().getRevision(), wrote, seen.toList());
    }

    private static OpReply at(ResponseHeader header, boolean wrote) {
        return OpReply.at(header.getRevision(), wrote, List.of());
    }

    @Override
    public void keepAliveAll(List<Long> leases, Consumer<OpReply> replies) throws InterruptedException {
        int answered = 0;
        var why = "the stream ended";
        try {
            var call = authenticated(
                    channel,
                    KEEPALIVE_STREAM_TIMEOUT,
                    it -> ClientCalls.blockingBidiStreamingCall(
                            it, LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT));
            try {
                for (long lease : leases) {
                    call.write(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
                }
                call.halfClose();
                for (var next = call.read();
                        next != null && next.getID() == leases.get(answered);
                        next = answered < leases.size() ? call.read() : null) {
                    answered++;
                    replies.accept(OpReply.ofLease(next.getTTL()));
                }
            } finally {
                call.cancel("the keepalives are over", null);
            }
        } catch (StatusException | StatusRuntimeException e) {
            why = String.valueOf(Status.fromThrowable(e).getDescription());
        }
        for (; answered < leases.size(); answered++) {
            replies.accept(OpReply.error(OpReply.Outcome.UNKNOWN, why));
        }
    }

    @Override
    public void watch(WatchSpec spec, WatchListener listener) throws InterruptedException {
        var used = spec.mode() == WatchSpec.Mode.CONGESTED ? congested : channel;
        try {
            authenticated(used, spec.length(), it -> new GrpcWatchStream(it, prefix, spec))
                    .run(listener);
        } catch (StatusException | StatusRuntimeException _) { // the normal end of a watch
            used.resetConnectBackoff();
        }
    }

    @Override
    public Optional<String> version() {
        return status().map(StatusResponse::getVersion);
    }

    @Override
    public OptionalLong leaderTerm() {
        return status().filter(it -> it.getLeader() == it.getHeader().getMemberId())
                .map(it -> OptionalLong.of(it.getRaftTerm()))
                .orElse(OptionalLong.empty());
    }

    private Optional<StatusResponse> status() {
        try {
            return Optional.of(call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance()));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<KvHash> hash(long revision) {
        try {
            var request = HashKVRequest.newBuilder().setRevision(revision).build();
            var sum = call(MaintenanceGrpc.getHashKVMethod(), request, HASH_TIMEOUT);
            return Optional.of(new KvHash(sum.getCompactRevision(), Integer.toUnsignedLong(sum.getHash())));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, config.timeout());
    }

    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration limit) {
        return authenticated(
                channel, limit, it -> ClientCalls.blockingUnaryCall(it, method, CallOptions.DEFAULT, request));
    }

    /** Only a request that was rejected for its token, and so not applied, is sent again. */
    private <T> T authenticated(Channel used, Duration limit, Function<Channel, T> call) {
        var limited = GrpcChannels.withDeadline(used, Deadline.after(limit.toNanos(), TimeUnit.NANOSECONDS));
        return LoginInterceptor.callAs(config.credentials(), limited, call);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        congested.shutdownNow();
    }
}
