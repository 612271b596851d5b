package turtlelab.common.client.grpc;

import io.grpc.ChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.UnixDomainSocketAddress;
import turtlelab.common.base.SocketUrl;

/** A factory of gRPC channels over Unix sockets that needs no native code. */
final class UnixGrpcChannels {

    /** Shared by all channels for the life of the process. */
    private static final EventLoopGroup LOOP = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("unix-socket", true), NioIoHandler.newFactory());

    private UnixGrpcChannels() {}

    static NettyChannelBuilder to(SocketUrl url, ChannelCredentials credentials) {
        return NettyChannelBuilder.forAddress(url.address(), credentials)
                .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                .eventLoopGroup(LOOP)
                .overrideAuthority(url.host());
    }
}
