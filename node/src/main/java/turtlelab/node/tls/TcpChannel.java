package turtlelab.node.tls;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A Netty channel for an accepted TCP connection. */
final class TcpChannel extends NioSocketChannel implements AcceptedChannel {
    private final PipelineHandoff handoff;

    TcpChannel(@Nullable Channel server, PipelineHandoff handoff) {
        super(server, handoff.socket());
        this.handoff = handoff;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return handoff.withUser(super.remoteAddress0());
    }

    @Override
    public AcceptedConnection detach(ByteBuffer unread) {
        return handoff.detach(pipeline(), unread);
    }
}
