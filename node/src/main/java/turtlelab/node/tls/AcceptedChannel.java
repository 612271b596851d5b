package turtlelab.node.tls;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A Netty channel for an {@link AcceptedConnection}. Handlers added last see plaintext from the
 * first byte on.
 */
public sealed interface AcceptedChannel extends Channel permits TcpChannel, UnixChannel {

    /**
     * A client address that carries the certificate's user, since gRPC exposes only a channel's
     * address.
     */
    final class AuthenticatedAddress extends InetSocketAddress {
        private static final long serialVersionUID = 1;
        private final String user;

        AuthenticatedAddress(InetSocketAddress address, String user) {
            super(address.getAddress(), address.getPort());
            this.user = user;
        }

        public String user() {
            return user;
        }
    }

    /** Creates a channel without a parent. */
    static AcceptedChannel of(AcceptedConnection connection) {
        return of(null, connection, _ -> {});
    }

    /**
     * Creates a child channel of a server.
     *
     * @param onActive receives the channel after its handlers are added and before the first read
     */
    static AcceptedChannel of(@Nullable Channel server, AcceptedConnection connection, Consumer<Channel> onActive) {
        var handoff = new PipelineHandoff(connection.socket(), connection.tls());
        AcceptedChannel channel =
                connection.isTcp() ? new TcpChannel(server, handoff) : new UnixChannel(server, handoff);
        handoff.attach(channel.pipeline(), connection.prefix(), onActive);
        return channel;
    }

    /** Returns the connection for its next handler, once it is deregistered from its event loop. */
    AcceptedConnection detach(ByteBuffer unread);
}
