package turtlelab.node.grpc.lease;

import io.grpc.Metadata;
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
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;

/**
 * A server for lease keepalive streams. It handles one request at a time, and none while the client
 * is not reading responses, so a client holds at most two messages in memory.
 */
public final class KeepAliveServer
        implements StreamServer<LeaseKeepAliveRequest, LeaseKeepAliveResponse> {
    private final AuthGuard guard;
    private final Lessor lessor;
    private final ResponseHeaders headers;

    public KeepAliveServer(AuthGuard guard, Lessor lessor) {
        this.guard = guard;
        this.lessor = lessor;
        this.headers = new ResponseHeaders(guard.replica());
    }

    @Override
    public StreamListener<LeaseKeepAliveRequest> open(
            ResponseSink<LeaseKeepAliveResponse> sink, Metadata metadata) {
        return new Stream(sink, guard.authenticate(metadata));
    }

    private final class Stream implements StreamListener<LeaseKeepAliveRequest> {
        private final ResponseSink<LeaseKeepAliveResponse> sink;
        private final AuthInfo auth;
        private boolean inProgress;
        private boolean clientIsSlow;
        private boolean halfClosed;

        Stream(ResponseSink<LeaseKeepAliveResponse> sink, AuthInfo auth) {
            this.auth = auth;
            this.sink = sink;
        }

        @Override
        public void request(LeaseKeepAliveRequest request) {
            var refusal = guard.check(auth, new RequiredPermission.OfLease(request.getID()));
            if (refusal.isPresent()) {
                sink.fail(refusal.get());
                return;
            }
            synchronized (this) {
                inProgress = true;
            }
            var _ =
                    lessor.keepAlive(request.getID())
                            .thenAccept(it -> respond(request.getID(), it));
        }

        @Override
        public synchronized void halfClosed() {
            halfClosed = true;
            if (!inProgress) {
                sink.end();
            }
        }

        @Override
        public synchronized void ready() {
            if (clientIsSlow) {
                requestNext();
            }
        }

        private synchronized void respond(long id, LeaseResult result) {
            switch (result) {
                case LeaseResult.Alive(var left, _, _) -> send(id, left);
                case LeaseResult.NotFound _ -> send(id, 0);
                case LeaseResult.Failed(var reason) -> sink.fail(EtcdError.of(reason));
                case LeaseResult.TimedOut _ -> sink.fail(EtcdError.TIMED_OUT);
            }
            inProgress = false;
            requestNext();
        }

        private void send(long id, long ttl) {
            sink.send(
                    LeaseKeepAliveResponse.newBuilder()
                            .setHeader(headers.now())
                            .setID(id)
                            .setTTL(ttl)
                            .build());
        }

        private void requestNext() {
            clientIsSlow = !sink.isReady();
            if (halfClosed) {
                sink.end();
            } else if (!clientIsSlow) {
                sink.requestMore(1);
            }
        }
    }
}
