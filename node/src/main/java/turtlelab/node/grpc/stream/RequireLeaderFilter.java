package turtlelab.node.grpc.stream;

import io.grpc.Metadata;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.replica.Replica;

/**
 * A filter for streams that sent {@code hasleader: true}. As in etcd, such a stream is rejected if
 * there is no leader, and failed after three election timeouts without one.
 */
public final class RequireLeaderFilter {
    /** The header by which a client asks to fail instead of waiting for a leader. */
    public static final Metadata.Key<String> HEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final int MAX_LEADERLESS_TICKS = 3;

    private final Replica replica;
    private final Set<ResponseSink<?>> streams = ConcurrentHashMap.newKeySet();
    private int leaderlessTicks;

    public RequireLeaderFilter(Replica replica) {
        this.replica = replica;
    }

    /** Applies this filter to a stream. */
    public <Q, A> StreamServer<Q, A> wrap(StreamServer<Q, A> server) {
        return (sink, headers) -> {
            if (!"true".equals(headers.get(HEADER))) {
                return server.open(sink, headers);
            }
            if (!replica.status().hasLeader()) {
                sink.fail(EtcdError.NO_LEADER);
                return StreamListener.noop();
            }
            streams.add(sink);
            return unregisterOnClose(sink, server.open(sink, headers));
        };
    }

    /** To be called once per election timeout, by one thread. */
    public void tick() {
        leaderlessTicks = replica.status().hasLeader() ? 0 : leaderlessTicks + 1;
        if (leaderlessTicks >= MAX_LEADERLESS_TICKS) {
            streams.forEach(sink -> sink.fail(EtcdError.NO_LEADER));
        }
    }

    private <Q> StreamListener<Q> unregisterOnClose(
            ResponseSink<?> sink, StreamListener<Q> server) {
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
