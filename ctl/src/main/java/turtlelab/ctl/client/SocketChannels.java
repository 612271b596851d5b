package turtlelab.ctl.client;

import io.grpc.ChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.UnixDomainSocketAddress;
import turtlelab.join.base.SocketUrl;

/** gRPC over Unix sockets, which its library has by itself only with native code. */
final class SocketChannels {

    /** For all of them, as long as the program runs. */
    private static final EventLoopGroup LOOP =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("unix-socket", true), NioIoHandler.newFactory());

    private SocketChannels() {}

    static NettyChannelBuilder to(SocketUrl url, ChannelCredentials credentials) {
        return NettyChannelBuilder.forAddress(url.address(), credentials)
                .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                .eventLoopGroup(LOOP)
                .overrideAuthority(url.host());
    }
}
