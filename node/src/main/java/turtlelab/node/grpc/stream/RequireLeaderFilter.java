package turtlelab.node.grpc.stream;

import io.grpc.Metadata;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.replica.Replica;

/**
 * A filter for streams that sent {@code hasleader: true}. As in etcd, such a stream is rejected
 * after one to two election timeouts without a leader, and failed after three.
 *
 * <p>A follower here forgets a crashed leader at once, which etcd's does not. Rejecting from then
 * on would end the watches that reconnect during the election: Go's client does not retry them.
 */
public final class RequireLeaderFilter {
    /** The header by which a client asks to fail instead of waiting for a leader. */
    public static final Metadata.Key<String> HEADER = Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final int TICKS_UNTIL_REJECTION = 2;
    private static final int MAX_LEADERLESS_TICKS = 3;

    private final Replica replica;
    private final Set<ResponseSink<?>> streams = ConcurrentHashMap.newKeySet();
    private final AtomicInteger leaderlessTicks = new AtomicInteger();

    public RequireLeaderFilter(Replica replica) {
        this.replica = replica;
    }

    /** Applies this filter to a stream. */
    public <Q, A> StreamServer<Q, A> wrap(StreamServer<Q, A> server) {
        return (sink, headers) -> {
            if (!"true".equals(headers.get(HEADER))) {
                return server.open(sink, headers);
            }
            if (!replica.status().hasLeader() && leaderlessTicks.get() >= TICKS_UNTIL_REJECTION) {
                sink.fail(EtcdError.NO_LEADER);
                return StreamListener.noop();
            }
            streams.add(sink);
            return unregisterOnClose(sink, server.open(sink, headers));
        };
    }

    /** To be called once per election timeout, by one thread. */
    public void tick() {
        if (replica.status().hasLeader()) {
            leaderlessTicks.set(0);
        } else if (leaderlessTicks.incrementAndGet() >= MAX_LEADERLESS_TICKS) {
            streams.forEach(sink -> sink.fail(EtcdError.NO_LEADER));
        }
    }

    private <Q> StreamListener<Q> unregisterOnClose(ResponseSink<?> sink, StreamListener<Q> server) {
        return new StreamListener<>() {
            @Override
            public void request(Q request) {
                server.request(request);
            }

            @Override
            public void halfClosed() {
                server.halfClosed();
            }

            @Override
            public void ready() {
                server.ready();
            }

            @Override
            public void closed() {
                streams.remove(sink);
                server.closed();
            }
        };
    }
}
