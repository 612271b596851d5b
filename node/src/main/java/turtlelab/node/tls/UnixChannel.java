package turtlelab.node.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.FileRegion;
import io.netty.channel.nio.AbstractNioByteChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AlreadyConnectedException;
import org.jspecify.annotations.Nullable;

/**
 * A Netty channel for an accepted Unix socket connection. Netty's own class is final, so it could
 * not pass the certificate's user to gRPC.
 */
final class UnixChannel extends AbstractNioByteChannel implements AcceptedChannel {
    private static final SocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final PipelineHandoff handoff;
    private final ChannelConfig config = new DefaultChannelConfig(this) {
        // gRPC sets TCP keepalive on every connection, which would log a warning.
        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
            return option.equals(ChannelOption.SO_KEEPALIVE) || super.setOption(option, value);
        }
    };

    UnixChannel(@Nullable Channel server, PipelineHandoff handoff) {
        super(server, handoff.socket());
        this.handoff = handoff;
    }

    @Override
    public AcceptedConnection detach(ByteBuffer unread) {
        return handoff.detach(pipeline(), unread);
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isActive() {
        return isOpen();
    }

    @Override
    protected SocketAddress localAddress0() {
        return LOOPBACK;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return handoff.withUser(LOOPBACK);
    }

    @Override
    protected int doReadBytes(ByteBuf into) throws IOException {
        @SuppressWarnings("deprecation") // Netty has no other way to tell how much was asked for
        var allotted = unsafe().recvBufAllocHandle();
        allotted.attemptedBytesRead(into.writableBytes());
        return into.writeBytes(handoff.socket(), into.writableBytes());
    }

    @Override
    protected int doWriteBytes(ByteBuf bytes) throws IOException {
        return bytes.readBytes(handoff.socket(), bytes.readableBytes());
    }

    @Override
    protected long doWriteFileRegion(FileRegion region) throws IOException {
        return region.transferTo(handoff.socket(), region.transferred());
    }

    /** No server here supports half-closed connections. */
    @Override
    protected ChannelFuture shutdownInput() {
        return close();
    }

    @Override
    protected void doDisconnect() throws Exception {
        doClose();
    }

    @Override
    protected void doClose() throws Exception {
        super.doClose();
        handoff.socket().close();
    }

    @Override
    protected void doBind(SocketAddress address) {
        throw new AlreadyBoundException();
    }

    @Override
    protected boolean doConnect(SocketAddress remote, SocketAddress local) {
        throw new AlreadyConnectedException();
    }

    @Override
    protected void doFinishConnect() {
        throw new AlreadyConnectedException();
    }
}
