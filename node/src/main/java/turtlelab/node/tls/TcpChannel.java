package turtlelab.node.tls;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A Netty channel for an accepted TCP connection.
 */
final class TcpChannel extends NioSocketChannel implements LineChannel {
    private final Continuation continuation;

    TcpChannel(@Nullable Channel server, Continuation continuation) {
        super(server, continuation.socket());
        this.continuation = continuation;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return continuation.named(super.remoteAddress0());
    }

    @Override
    public Line leave(ByteBuffer unread) {
        return continuation.leave(pipeline(), unread);
    }
}
