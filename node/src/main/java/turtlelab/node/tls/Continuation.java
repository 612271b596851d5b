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

/**
 * An adapter that hands a partly read connection to a Netty pipeline, and takes it back.
 */
record Continuation(SocketChannel socket, Optional<Tunnel> tunnel) {

    void enter(ChannelPipeline pipeline, ByteBuffer prefix, Consumer<Channel> greeting) {
        tunnel.ifPresent(it -> pipeline.addLast(new Continued(it)));
        pipeline.addLast(new Replay(prefix, greeting));
    }

    /**
 * The client's address, with the user from its certificate.
 */
    SocketAddress named(SocketAddress address) {
        var user = tunnel.flatMap(Tunnel::user);
        return user.isPresent() && address instanceof InetSocketAddress known
                ? new LineChannel.Certified(known, user.get())
                : address;
    }

    Line leave(ChannelPipeline pipeline, ByteBuffer unread) {
        if (tunnel.isPresent()) {
            pipeline.get(Continued.class).giveBack();
            pipeline.remove(Continued.class);
        }
        return new Line(socket, unread, tunnel);
    }

    /**
 * An SSL handler for an engine whose handshake is already complete.
 */
    private static final class Continued extends SslHandler {
        private final Tunnel tunnel;

        Continued(Tunnel tunnel) {
            super(tunnel.engine());
            this.tunnel = tunnel;
            setHandshakeTimeoutMillis(0);
        }

        @Override
        public void channelActive(ChannelHandlerContext context) throws Exception {
            context.fireChannelActive();
            channelRead(context, Unpooled.copiedBuffer(tunnel.takeSealed()));
            channelReadComplete(context);
        }

        void giveBack() {
            var sealed = new byte[actualReadableBytes()];
            internalBuffer().readBytes(sealed);
            tunnel.giveBack(ByteBuffer.wrap(sealed));
        }
    }

    /** Fires the bytes that were read before this channel existed, as the first it reads. */
    private static final class Replay extends ChannelInboundHandlerAdapter {
        private final ByteBuffer prefix;
        private final Consumer<Channel> greeting;

        Replay(ByteBuffer prefix, Consumer<Channel> greeting) {
            this.prefix = prefix;
            this.greeting = greeting;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.fireChannelActive();
            greeting.accept(context.channel());
            context.fireChannelRead(Unpooled.wrappedBuffer(prefix));
            context.fireChannelReadComplete();
            context.pipeline().remove(this);
        }
    }
}
