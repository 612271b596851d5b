package turtlelab.node.grpc.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.Metadata;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.lease.LeaseResult;
import turtlelab.node.lease.Lessor;
import turtlelab.node.replica.NonBlockingRead;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;

/**
 * A server for lease keepalive streams. It reads ahead, so that the leases of one stream share
 * their round trip to a quorum, and responds in order. It reads nothing while the client is not
 * reading responses.
 */
public final class KeepAliveServer implements StreamServer<LeaseKeepAliveRequest, LeaseKeepAliveResponse> {
    private static final int MAX_READ_AHEAD = 2048;

    private final AuthGuard guard;
    private final Lessor lessor;
    private final ResponseHeaders headers;

    public KeepAliveServer(AuthGuard guard, Lessor lessor) {
        this.guard = guard;
        this.lessor = lessor;
        this.headers = new ResponseHeaders(guard.replica());
    }

    @Override
    public StreamListener<LeaseKeepAliveRequest> open(ResponseSink<LeaseKeepAliveResponse> sink, Metadata metadata) {
        return new Stream(sink, guard.authenticate(metadata));
    }

    /** A keepalive whose response has not been sent. */
    private record Pending(long id, CompletableFuture<LeaseResult> result) {}

    private final class Stream implements StreamListener<LeaseKeepAliveRequest> {
        private final ResponseSink<LeaseKeepAliveResponse> sink;
        private final AuthInfo auth;

        @GuardedBy("this")
        private final Deque<Pending> pending = new ArrayDeque<>();

        @GuardedBy("this")
        private boolean isRequested = true;

        /** What ends the call after the last pending response. */
        @GuardedBy("this")
        private @Nullable Runnable end;

        Stream(ResponseSink<LeaseKeepAliveResponse> sink, AuthInfo auth) {
            this.auth = auth;
            this.sink = sink;
        }

        @Override
        public void request(LeaseKeepAliveRequest request) {
            // While a snapshot is loaded the lease's keys are unknown, and the client should try another member.
            var refusal = NonBlockingRead.attempt(
                            () -> guard.check(auth, new RequiredPermission.OfLease(request.getID())))
                    .orElse(Optional.of(EtcdError.TIMED_OUT));
            if (refusal.isPresent()) {
                endWith(() -> sink.fail(refusal.get()));
                return;
            }
            var result = lessor.keepAlive(request.getID());
            synchronized (this) {
                isRequested = false;
                pending.addLast(new Pending(request.getID(), result));
                advance();
            }
            var _ = result.thenRun(this::advance);
        }

        @Override
        public void halfClosed() {
            endWith(sink::end);
        }

        @Override
        public void ready() {
            advance();
        }

        private synchronized void endWith(Runnable action) {
            if (end == null) {
                end = action;
            }
            advance();
        }

        /** Sends the responses that are next in order, and asks for another request. */
        private synchronized void advance() {
            while (!pending.isEmpty() && pending.getFirst().result().isDone()) {
                var next = pending.removeFirst();
                respond(next.id(), next.result().join());
            }
            if (end != null) {
                if (pending.isEmpty()) {
                    end.run();
                }
            } else if (!isRequested
                    && sink.isReady()
                    && (pending.isEmpty() || (pending.size() < MAX_READ_AHEAD && lessor.hasSpareCapacity()))) {
                isRequested = true;
                sink.requestMore(1);
            }
        }

        private void respond(long id, LeaseResult result) {
            switch (result) {
                case LeaseResult.Alive(var left, var _, var _) -> send(id, left);
                case LeaseResult.NotFound _ -> send(id, 0);
                case LeaseResult.Failed(var reason) -> sink.fail(EtcdError.of(reason));
                case LeaseResult.TimedOut _ -> sink.fail(EtcdError.TIMED_OUT);
            }
        }

        private void send(long id, long ttl) {
            sink.send(LeaseKeepAliveResponse.newBuilder()
                    .setHeader(headers.now())
                    .setID(id)
                    .setTTL(ttl)
                    .build());
        }
    }
}
