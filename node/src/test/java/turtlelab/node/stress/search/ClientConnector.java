package turtlelab.node.stress.search;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import turtlelab.common.base.TestTimeouts;

/**
 * The way of a burst's clients to the node. Over TCP on loopback, the kernel buffers megabytes for each connection, so
 * that a server hardly ever waits for a client. A Unix socket has buffers like those of a real network.
 *
 * @param token empty without authentication
 */
record ClientConnector(InetSocketAddress tcp, UnixDomainSocketAddress unix, Optional<SSLContext> tls, String token) {
    private static final int RECEIVE_BUFFER_BYTES = 64 * 1024;

    /** An allocator without thread caches, so that its count of buffers is exact. */
    private static final PooledByteBufAllocator BUFFERS = new PooledByteBufAllocator(true, 1, 1, 8192, 9, 0, 0, false);

    /** The number of buffers that clients hold or have leaked. Netty's leak reports cover only a sample of them. */
    static long unreleasedBuffers() {
        return Stream.concat(BUFFERS.metric().heapArenas().stream(), BUFFERS.metric().directArenas().stream())
                .mapToLong(PoolArenaMetric::numActiveAllocations)
                .sum();
    }

    Channel connect(EventLoopGroup loop, Burst burst, ChannelHandler... handlers) {
        boolean isUnix = burst.behaviour().hasSmallBuffers();
        var initializer = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                tls.ifPresent(it -> channel.pipeline().addLast(createTlsHandler(it, burst)));
                channel.pipeline().addLast(handlers);
            }
        };
        return new Bootstrap()
                .group(loop)
                .channel(isUnix ? NioDomainSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.ALLOCATOR, BUFFERS)
                .option(ChannelOption.AUTO_CLOSE, false)
                .option(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER_BYTES)
                .handler(initializer)
                .connect(isUnix ? unix : tcp)
                .syncUninterruptibly()
                .channel();
    }

    /** Waits for the TLS handshake, if any. A node closes the oldest one if hundreds are in progress. */
    static void awaitHandshake(Channel connection) {
        var handler = connection.pipeline().get(SslHandler.class);
        if (handler != null) {
            handler.handshakeFuture().awaitUninterruptibly();
        }
    }

    private SslHandler createTlsHandler(SSLContext context, Burst burst) {
        var engine = context.createSSLEngine(tcp.getHostString(), tcp.getPort());
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(
                new String[] {burst.transport() == Burst.Transport.GRPC ? "h2" : "http/1.1"});
        engine.setSSLParameters(parameters);
        var handler = new SslHandler(engine);
        handler.setHandshakeTimeoutMillis(TestTimeouts.millis(60_000));
        return handler;
    }
}
