package turtlelab.etcdctl.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.common.base.TestTimeouts;

/** When a write may go to the next endpoint. */
class GrpcClusterTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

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
        var timeout = TestTimeouts.ofSeconds(30);
        var endpoints = List.of("127.0.0.1:" + firstPort, "127.0.0.1:" + secondPort);
        try (var cluster = new GrpcCluster(endpoints, GrpcTimeouts.of(timeout, timeout))) {
            cluster.write(channel -> KVGrpc.newBlockingStub(channel).put(PutRequest.getDefaultInstance()));
        }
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
}
