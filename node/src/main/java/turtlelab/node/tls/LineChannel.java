package turtlelab.node.tls;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Line} for Netty: handlers that are added last see plain text, from its first byte on.
 */
public sealed interface LineChannel extends Channel permits TcpChannel, UnixChannel {

    /**
     * Where a caller is, and the user that his certificate names; all that gRPC passes on of a
     * channel.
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

    /** Of no server. */
    static LineChannel of(Line line) {
        return of(null, line, _ -> {});
    }

    /**
     * Of this server.
     *
     * @param greeting is shown the channel once its handlers are there, before they are read to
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

    /** The connection for its next owner, once it has left its event loop. */
    Line leave(ByteBuffer unread);
}
