package turtlelab.node.grpc.stream;

import io.grpc.Metadata;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.replica.Replica;

/**
 * A filter for streams that sent {@code hasleader: true}. As in etcd, such a stream is rejected if there is no leader, and failed after three election timeouts without one.
 */
public final class LeaderRequired {
    /**
 * The header by which a client asks to fail instead of waiting for a leader.
 */
    public static final Metadata.Key<String> HEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final int PATIENCE_TICKS = 3;

    private final Replica replica;
    private final Set<Caller<?>> demanding = ConcurrentHashMap.newKeySet();
    private int ticksWithout;

    public LeaderRequired(Replica replica) {
        this.replica = replica;
    }

    /**
 * Applies this filter to a stream.
 */
    public <Q, A> StreamServer<Q, A> before(StreamServer<Q, A> server) {
        return (caller, headers) -> {
            if (!"true".equals(headers.get(HEADER))) {
                return server.open(caller, headers);
            }
            if (!replica.status().hasLeader()) {
                caller.fail(EtcdError.NO_LEADER);
                return Conversation.over();
            }
            demanding.add(caller);
            return forgetting(caller, server.open(caller, headers));
        };
    }

    /** To be called once per election timeout, by one thread. */
    public void tick() {
        ticksWithout = replica.status().hasLeader() ? 0 : ticksWithout + 1;
        if (ticksWithout >= PATIENCE_TICKS) {
            demanding.forEach(caller -> caller.fail(EtcdError.NO_LEADER));
        }
    }

    private <Q> Conversation<Q> forgetting(Caller<?> caller, Conversation<Q> server) {
        return new Conversation<>() {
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
                demanding.remove(caller);
                server.closed();
            }
        };
    }
}
