package turtlelab.node.tls;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A Netty channel for an {@link Line}. Handlers added last see plaintext from the first byte on.
 */
public sealed interface LineChannel extends Channel permits TcpChannel, UnixChannel {

    /**
 * A client address that carries the certificate's user, since gRPC exposes only a channel's address.
 */
    final class Certified extends InetSocketAddress {
        private static final long serialVersionUID = 1;
        private final String user;

        Certified(InetSocketAddress address, String user) {
            super(address.getAddress(), address.getPort());
            this.user = user;
        }

        public String user() {
            return user;
        }
    }

    /**
 * Creates a channel without a parent.
 */
    static LineChannel of(Line line) {
        return of(null, line, _ -> {});
    }

    /**
 * Creates a child channel of a server.
 * @param greeting receives the channel after its handlers are added and before the first read
 */
    static LineChannel of(@Nullable Channel server, Line line, Consumer<Channel> greeting) {
        var continuation = new Continuation(line.socket(), line.tunnel());
        LineChannel channel =
                line.isTcp()
                        ? new TcpChannel(server, continuation)
                        : new UnixChannel(server, continuation);
        continuation.enter(channel.pipeline(), line.prefix(), greeting);
        return channel;
    }

    /**
 * Returns the connection for its next handler, once it is deregistered from its event loop.
 */
    Line leave(ByteBuffer unread);
}
