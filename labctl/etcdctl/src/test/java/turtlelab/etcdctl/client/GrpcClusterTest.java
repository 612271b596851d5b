package turtlelab.etcdctl.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.grpc.GrpcChannels;

/** When a write may go to the next endpoint, and when its timeout starts. */
class GrpcClusterTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);
    private static final GrpcTimeouts TIMEOUTS = GrpcTimeouts.of(TIMEOUT, TIMEOUT);

    private final AtomicInteger puts = new AtomicInteger();
    private volatile boolean isUnavailable;
    private Server server;

    private final class CountingStore extends KVGrpc.KVImplBase {
        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> response) {
            puts.incrementAndGet();
            if (isUnavailable) {
                response.onError(Status.UNAVAILABLE.asException());
                return;
            }
            response.onNext(PutResponse.getDefaultInstance());
            response.onCompleted();
        }
    }

    /** It records the deadline of each call, and the deadline of a timeout that starts when a channel is built. */
    private static final class DeadlineRecorder implements ClientInterceptor {
        private final List<Deadline> ofCalls = new ArrayList<>();
        private final List<Deadline> ofChannels = new ArrayList<>();

        ManagedChannel open(String endpoint) {
            var channel = GrpcChannels.to(endpoint, ClientCredentials.NONE)
                    .intercept(this)
                    .build();
            ofChannels.add(Deadline.after(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
            return channel;
        }

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            ofCalls.add(options.getDeadline());
            return next.newCall(method, options);
        }
    }

    @BeforeEach
    void startServer() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
                .addService(new CountingStore())
                .build()
                .start();
    }

    @AfterEach
    void stopServer() {
        server.shutdownNow();
    }

    private static void put(int firstPort, int secondPort) throws GrpcCallException {
        var endpoints = List.of("127.0.0.1:" + firstPort, "127.0.0.1:" + secondPort);
        try (var cluster = new GrpcCluster(endpoints, TIMEOUTS)) {
            cluster.write(GrpcClusterTest::put);
        }
    }

    private static PutResponse put(Channel channel) {
        return KVGrpc.newBlockingStub(channel).put(PutRequest.getDefaultInstance());
    }

    private static void closeEachConnection(ServerSocket port) {
        while (!port.isClosed()) {
            try {
                port.accept().close();
            } catch (IOException _) { // the test has ended
                return;
            }
        }
    }

    /** That is what a forwarded port of VirtualBox does while its node is stopped. */
    @Test
    void aWriteSkipsAPortThatAcceptsAndClosesConnections() throws Exception {
        try (var forwarded = new ServerSocket(0, 0, LOOPBACK)) {
            Thread.startVirtualThread(() -> closeEachConnection(forwarded));

            put(forwarded.getLocalPort(), server.getPort());
        }

        assertThat(puts).hasValue(1);
    }

    @Test
    void aWriteThatHasReachedANodeIsNotRepeated() {
        isUnavailable = true;

        assertThatThrownBy(() -> put(server.getPort(), server.getPort())).isInstanceOf(GrpcCallException.class);
        assertThat(puts).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void buildingTheFirstChannelTakesNothingFromTheTimeout(boolean namesItsEndpoint) throws Exception {
        var endpoint = "127.0.0.1:" + server.getPort();
        var resolver = EndpointResolver.fixed(List.of(endpoint));
        var deadlines = new DeadlineRecorder();

        try (var cluster = new GrpcCluster(resolver, TIMEOUTS, ClientCredentials.NONE, deadlines::open)) {
            if (namesItsEndpoint) {
                cluster.callEndpoint(endpoint, GrpcClusterTest::put);
            } else {
                cluster.write(GrpcClusterTest::put);
            }
        }

        assertThat(deadlines.ofCalls.getFirst()).isGreaterThanOrEqualTo(deadlines.ofChannels.getFirst());
    }
}
