package turtlelab.etcdctl.client;

import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.common.base.DebugLog;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.grpc.GrpcChannels;

/**
 * A put to a temporary server in this process. The first call of a JVM loads over 2,000 classes within its deadline,
 * which can use up a participant's five seconds while the whole class starts its labs.
 */
public final class GrpcWarmUp {
    private static final long TIMEOUT_SECONDS = 60;
    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private GrpcWarmUp() {}

    /** Sends the put in the background, once in a process. */
    public static void start() {
        if (!STARTED.getAndSet(true)) {
            Thread.ofPlatform().daemon().name("grpc-warm-up").start(GrpcWarmUp::run);
        }
    }

    /** Returns whether the put was answered. A failure only leaves the work to the first command. */
    static boolean run() {
        GrpcChannels.preload(); // first, because it also silences the warnings of Netty
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        var server = NettyServerBuilder.forAddress(address)
                .directExecutor()
                .addService(new DiscardingStore())
                .build();
        try {
            return put(server.start().getPort());
        } catch (IOException | StatusRuntimeException e) {
            DebugLog.trace("gRPC is not warmed up", e);
            return false;
        } finally {
            server.shutdownNow();
        }
    }

    private static boolean put(int port) {
        var channel =
                GrpcChannels.to("127.0.0.1:" + port, ClientCredentials.NONE).build();
        try {
            return KVGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .put(PutRequest.getDefaultInstance())
                    .hasHeader();
        } finally {
            channel.shutdownNow();
        }
    }

    private static final class DiscardingStore extends KVGrpc.KVImplBase {
        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> response) {
            response.onNext(PutResponse.newBuilder()
                    .setHeader(ResponseHeader.getDefaultInstance())
                    .build());
            response.onCompleted();
        }
    }
}
