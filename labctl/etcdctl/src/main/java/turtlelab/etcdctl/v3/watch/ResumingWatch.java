package turtlelab.etcdctl.v3.watch;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchProgressRequest;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.Clock;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.v3.CtlKeyRange;

/**
 * A watch that survives lost connections and elections by resuming after the last revision seen,
 * without gaps or duplicates. {@link #run} is for one thread; others may request progress.
 */
public final class ResumingWatch {

    private static final Duration RETRY = Duration.ofMillis(200);

    /** How long a watch waits for a leader before it gives up: longer than an election takes. */
    private static final Duration NO_LEADER_TIMEOUT = Duration.ofSeconds(10);

    private static final String NO_LEADER = "etcdserver: no leader";

    private final GrpcClusterFactory clusterFactory;
    private final Clock time;
    private final WatchOptions options;
    private final Sink sink;
    private final CountDownLatch opened = new CountDownLatch(1);

    private long next;
    private boolean isLeaderless;
    private long leaderlessSince;
    private boolean wasConnected;
    private volatile @Nullable BlockingClientCall<WatchRequest, WatchResponse> current;

    /** A consumer of responses; it is called sequentially and blocks the watch. */
    public interface Sink {

        /**
         * Receives events, a progress notification, or the cancellation.
         *
         * @param cancelReason the cancel reason; empty while the watch continues
         */
        void accept(WatchResponse response, String cancelReason);
    }

    ResumingWatch(GrpcClusterFactory clusterFactory, Clock time, WatchOptions options, Sink sink) {
        this.clusterFactory = clusterFactory;
        this.time = time;
        this.options = options;
        this.sink = sink;
        this.next = options.revision();
    }

    /** A watch of the changes to the keys with this prefix after a revision. */
    public static ResumingWatch ofPrefix(
            GrpcClusterFactory clusterFactory, Clock time, String prefix, long after, Sink sink) {
        var range = CtlKeyRange.prefix(ByteString.copyFromUtf8(prefix));
        return new ResumingWatch(clusterFactory, time, WatchOptions.changes(range, after), sink);
    }

    /**
     * Runs until the cluster cancels the watch.
     *
     * @throws GrpcCallException if no endpoint was ever reachable
     */
    public void run() throws GrpcCallException, InterruptedException {
        try {
            for (boolean isOver = false; !isOver; ) {
                isOver = resume();
            }
        } finally {
            opened.countDown();
        }
    }

    /** Waits until the watch has begun, or never will. */
    void awaitOpen() throws InterruptedException {
        opened.await();
    }

    /** Requests a progress notification, which goes to the sink. */
    void requestProgress() throws InterruptedException {
        var call = current;
        if (call == null) {
            return;
        }
        var progress = WatchProgressRequest.getDefaultInstance();
        try {
            call.write(WatchRequest.newBuilder().setProgressRequest(progress).build());
        } catch (StatusException _) { // the stream is reconnecting; the user can request again
            return;
        }
    }

    /** True when the cluster has ended the watch. */
    private boolean resume() throws GrpcCallException, InterruptedException {
        try (var cluster = clusterFactory.withoutTimeout()) {
            return cluster.read(this::follow);
        } catch (GrpcCallException failure) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return decide(failure);
        }
    }

    private boolean decide(GrpcCallException failure) throws GrpcCallException, InterruptedException {
        wasConnected |= failure.wasSent();
        if (!wasConnected) {
            throw failure;
        }
        if (!isRetryable(failure.status())) {
            var end = WatchResponse.newBuilder().setCanceled(true).build();
            sink.accept(end, String.valueOf(failure.status().getDescription()));
            return true;
        }
        time.pause(RETRY);
        return false;
    }

    /** Whether a retry may succeed. */
    private boolean isRetryable(Status failure) {
        return switch (failure.getCode()) {
            case UNAVAILABLE -> !NO_LEADER.equals(failure.getDescription()) || isLeaderSoonExpected();
            case INTERNAL -> true;
            default -> false;
        };
    }

    private boolean isLeaderSoonExpected() {
        if (!isLeaderless) {
            isLeaderless = true;
            leaderlessSince = time.nanos();
        }
        return time.nanos() - leaderlessSince < NO_LEADER_TIMEOUT.toNanos();
    }

    private boolean follow(Channel channel) {
        var call = ClientCalls.blockingBidiStreamingCall(
                ClientInterceptors.intercept(channel, needsLeader()), WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        try {
            call.write(options.from(next));
            current = call;
            return read(call);
        } catch (StatusException e) {
            throw e.getStatus().asRuntimeException();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.asRuntimeException();
        } finally {
            current = null;
            call.cancel("watch closed by the client", null);
        }
    }

    private static ClientInterceptor needsLeader() {
        var headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    private boolean read(BlockingClientCall<WatchRequest, WatchResponse> call)
            throws InterruptedException, StatusException {
        for (var response = call.read(); response != null; response = call.read()) {
            wasConnected = true;
            isLeaderless = false;
            if (isEnd(response)) {
                return true;
            }
        }
        throw Status.UNAVAILABLE.withDescription("the stream ended").asException();
    }

    private boolean isEnd(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        if (response.getCreated() && response.getCanceled()) {
            sink.accept(WatchResponse.newBuilder().setCanceled(true).build(), reason(response));
            return true;
        }
        if (response.getCreated()) {
            next = next == 0 ? revision + 1 : next;
            opened.countDown();
            return false;
        }
        if (response.getCanceled() || response.getCompactRevision() != 0) {
            sink.accept(response.toBuilder().setCanceled(true).build(), reason(response));
            return true;
        }
        sink.accept(response, "");
        if (response.getEventsCount() > 0) {
            next = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision() + 1;
        }
        return false;
    }

    private static String reason(WatchResponse response) {
        var reason = response.getCancelReason();
        if (response.getCompactRevision() != 0) {
            return "etcdserver: mvcc: required revision has been compacted";
        }
        if (reason.isEmpty()) {
            return "etcdserver: mvcc: required revision is a future revision";
        }
        boolean isPlain = response.getCreated() || reason.startsWith("etcdserver: ");
        return isPlain ? reason : "rpc error: code = FailedPrecondition desc = " + reason;
    }
}
