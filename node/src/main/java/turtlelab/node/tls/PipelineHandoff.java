package turtlelab.node.tls;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.function.Consumer;

/** An adapter that hands a partly read connection to a Netty pipeline, and takes it back. */
record PipelineHandoff(SocketChannel socket, Optional<TlsConnection> tls) {

    void attach(ChannelPipeline pipeline, ByteBuffer prefix, Consumer<Channel> onActive) {
        tls.ifPresent(it -> pipeline.addLast(new PostHandshakeHandler(it)));
        pipeline.addLast(new ReplayHandler(prefix, onActive));
    }

    /** The client's address, with the user from its certificate. */
    SocketAddress withUser(SocketAddress address) {
        var user = tls.flatMap(TlsConnection::user);
        return user.isPresent() && address instanceof InetSocketAddress known
                ? new AcceptedChannel.AuthenticatedAddress(known, user.get())
                : address;
    }

    AcceptedConnection detach(ChannelPipeline pipeline, ByteBuffer unread) {
        if (tls.isPresent()) {
            pipeline.get(PostHandshakeHandler.class).returnUnread();
            pipeline.remove(PostHandshakeHandler.class);
        }
        return new AcceptedConnection(socket, unread, tls);
    }

    /** An SSL handler for an engine whose handshake is already complete. */
    private static final class PostHandshakeHandler extends SslHandler {
        private final TlsConnection tls;

        PostHandshakeHandler(TlsConnection tls) {
            super(tls.engine());
            this.tls = tls;
            setHandshakeTimeoutMillis(0);
        }

        @Override
        public void channelActive(ChannelHandlerContext context) throws Exception {
            context.fireChannelActive();
            channelRead(context, Unpooled.copiedBuffer(tls.takeEncrypted()));
            channelReadComplete(context);
        }

        void returnUnread() {
            var encrypted = new byte[actualReadableBytes()];
            internalBuffer().readBytes(encrypted);
            tls.pushBack(ByteBuffer.wrap(encrypted));
        }
    }

    /** Fires the bytes that were read before this channel existed, as the first it reads. */
    private static final class ReplayHandler extends ChannelInboundHandlerAdapter {
        private final ByteBuffer prefix;
        private final Consumer<Channel> onActive;

        ReplayHandler(ByteBuffer prefix, Consumer<Channel> onActive) {
            this.prefix = prefix;
            this.onActive = onActive;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.fireChannelActive();
            onActive.accept(context.channel());
            context.fireChannelRead(Unpooled.wrappedBuffer(prefix));
            context.fireChannelReadComplete();
            context.pipeline().remove(this);
        }
    }
}
