package turtlelab.common.client.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.InsecureChannelCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.DefaultChannelId;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.tls.Tls;

/** The factory of all gRPC channels to members. Retries and timeouts are up to the caller. */
public final class GrpcChannels {
    /** Held, because the JDK forgets the level of a logger that nobody holds. */
    private static final List<Logger> LIBRARIES = List.of(Logger.getLogger("io.grpc"), Logger.getLogger("io.netty"));

    static {
        LIBRARIES.forEach(it -> it.setLevel(Level.SEVERE));
    }

    private GrpcChannels() {}

    /** Initializes gRPC and Netty ahead of the first call. Connects to nothing. */
    public static void preload() {
        var unused = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        tcpChannel(unused, InsecureChannelCredentials.create()).build().shutdownNow();
        var _ = DefaultChannelId.newInstance();
        var _ = new DefaultHttp2FrameReader();
        var _ = new DefaultHttp2FrameWriter();
    }

    /** Starts a channel to {@code host:port}, a URL or a Unix socket. */
    public static NettyChannelBuilder to(String endpoint, ClientCredentials client) {
        boolean secure = SocketUrl.parse(endpoint).map(SocketUrl::secure).orElse(Tls.isHttps(client.url(endpoint)));
        var credentials = secure
                ? TlsChannelCredentials.newBuilder()
                        .keyManager(client.tls().keyManagers())
                        .trustManager(client.tls().trustManager())
                        .build()
                : InsecureChannelCredentials.create();
        var builder = SocketUrl.parse(endpoint)
                .map(url -> UnixGrpcChannels.to(url, credentials))
                .orElseGet(() -> tcpChannel(address(endpoint), credentials))
                .directExecutor();
        return DebugLog.isOn() ? builder.intercept(new TracingInterceptor(endpoint)) : builder;
    }

    /** gRPC rejects an address whose name has an underscore, but accepts it as an authority. */
    private static NettyChannelBuilder tcpChannel(InetSocketAddress address, ChannelCredentials credentials) {
        var host = address.getHostString();
        if (!host.contains("_")) {
            return NettyChannelBuilder.forAddress(address, credentials);
        }
        if (address.isUnresolved()) {
            throw Status.UNAVAILABLE.withCause(new UnknownHostException(host)).asRuntimeException();
        }
        var numeric = new InetSocketAddress(address.getAddress().getHostAddress(), address.getPort());
        return NettyChannelBuilder.forAddress(numeric, credentials).overrideAuthority(host);
    }

    private static InetSocketAddress address(String endpoint) {
        var authority = endpoint.replaceFirst("^\\w+://", "").replaceFirst("/.*$", "");
        int colon = authority.lastIndexOf(':');
        var host = authority.substring(0, colon).replaceAll("[\\[\\]]", "");
        return new InetSocketAddress(host, Integer.parseInt(authority.substring(colon + 1)));
    }

    /** Applies one deadline to every call on the channel, logins included. */
    public static Channel withDeadline(Channel channel, Deadline deadline) {
        return ClientInterceptors.intercept(channel, until(deadline));
    }

    private static ClientInterceptor until(Deadline deadline) {
        return new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                return next.newCall(method, options.withDeadline(deadline));
            }
        };
    }
}
