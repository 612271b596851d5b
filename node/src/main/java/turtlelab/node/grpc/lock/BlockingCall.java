package turtlelab.node.grpc.lock;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.stream.ClientWaiter;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.lease.concurrency.LockWaiter;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;

/**
 * A server for single-request calls that may block indefinitely. Each runs on its own virtual
 * thread, whose waits are cancelled when the client disconnects.
 */
final class BlockingCall<Q extends Message, A> implements StreamServer<Q, A> {
    private static final Logger LOG = LoggerFactory.getLogger(BlockingCall.class);

    /** A waiting call holds its name several times: in its request, its keys and its subscriptions. */
    private static final int REQUEST_COPIES = 6;

    private final String name;
    private final AuthGuard guard;
    private final Function<Q, RequiredPermission> permission;
    private final Handler<Q, A> handler;
    private final OpenStreams streams;

    /** A handler that responds and ends the call. */
    interface Handler<Q, A> {
        void handle(Q request, Client<A> client) throws InterruptedException;
    }

    BlockingCall(
            String name,
            AuthGuard guard,
            OpenStreams streams,
            Function<Q, RequiredPermission> permission,
            Handler<Q, A> handler) {
        this.streams = streams;
        this.guard = guard;
        this.permission = permission;
        this.name = name;
        this.handler = handler;
    }

    @Override
    public StreamListener<Q> open(ResponseSink<A> sink, Metadata headers) {
        return new Call(sink, guard.authenticate(headers).longLived());
    }

    private long costOf(Q request) {
        return (long) REQUEST_COPIES * request.getSerializedSize();
    }

    /** The handler's view of the client. */
    static final class Client<A> {
        private final ResponseSink<A> sink;
        private final AuthInfo auth;
        private final LockWaiter waiter = new LockWaiter();
        private final ClientWaiter reader = new ClientWaiter();

        private Client(ResponseSink<A> sink, AuthInfo auth) {
            this.auth = auth;
            this.sink = sink;
        }

        AuthInfo auth() {
            return auth;
        }

        /** The call's waiter, which is cancelled when the client disconnects. */
        LockWaiter waiter() {
            return waiter;
        }

        ResponseSink<A> sink() {
            return sink;
        }

        /** The wait for the client to read. */
        ClientWaiter reader() {
            return reader;
        }

        /** Sends the only response and ends the call. */
        void finish(A response) {
            sink.send(response);
            sink.end();
        }

        /** Ends the call without a response. */
        void end() {
            sink.end();
        }

        void fail(EtcdError error) {
            sink.fail(error);
        }
    }

    private final class Call implements StreamListener<Q> {
        private final ResponseSink<A> sink;
        private final Client<A> client;
        private boolean started;

        Call(ResponseSink<A> sink, AuthInfo auth) {
            this.sink = sink;
            this.client = new Client<>(sink, auth);
        }

        @Override
        public void request(Q request) {
            if (started || !streams.tryReserve(costOf(request))) {
                sink.fail(started ? EtcdError.INTERNAL : EtcdError.TOO_MANY_STREAMS);
                return;
            }
            started = true;
            Thread.ofVirtual().name(name).start(() -> run(request));
            sink.requestMore(1); // None is expected, but only a read detects a disconnect.
        }

        @Override
        public void halfClosed() {
            if (!started) {
                sink.fail(EtcdError.INTERNAL);
            }
        }

        @Override
        public void ready() {
            client.reader.wake();
        }

        @Override
        public void closed() {
            client.waiter.cancel();
            client.reader.close();
        }

        private void run(Q request) {
            try {
                var refusal = guard.check(client.auth, permission.apply(request));
                if (refusal.isPresent()) {
                    sink.fail(LockErrors.of(refusal.get()));
                } else {
                    handler.handle(request, client);
                }
            } catch (InterruptedException _) {
                sink.end(); // The client disconnected, or the node is stopping.
            } catch (RuntimeException bug) {
                LOG.error("{} failed with an internal error", name, bug);
                sink.fail(EtcdError.INTERNAL);
            } finally {
                streams.release(costOf(request));
            }
        }
    }
}
