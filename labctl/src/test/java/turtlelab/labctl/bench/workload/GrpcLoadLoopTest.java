package turtlelab.labctl.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.KVGrpc.KVImplBase;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.tls.Tls;

class GrpcLoadLoopTest {

    private final AtomicInteger puts = new AtomicInteger();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private Server server;

    @BeforeEach
    void serve() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new EveryThirdPutFails())
                .build()
                .start();
    }

    @AfterEach
    void end() {
        server.shutdownNow();
    }

    private final class EveryThirdPutFails extends KVImplBase {
        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> response) {
            if (puts.incrementAndGet() % 3 == 0) {
                response.onError(Status.UNAVAILABLE.asRuntimeException());
            } else {
                response.onNext(PutResponse.getDefaultInstance());
                response.onCompleted();
            }
        }
    }

    @Test
    void onlyAcknowledgedCallsCountAndErrorsAreCountedApart() throws InterruptedException {
        var url = "http://127.0.0.1:" + server.getPort();
        try (var connections = BenchConnections.open(new BenchTargets(List.of(url), Tls.NONE), 2)) {
            var loop = new GrpcLoadLoop(UnaryLoad.Put.of(4), connections, TestTimeouts.ofSeconds(60));
            var bound = new GrpcLoadLoop.Bound(Duration.ofMinutes(2), 30);
            var loadResult = loop.run(bound, _ -> acknowledged.incrementAndGet());
            assertThat(puts).hasValue(30);
            assertThat(acknowledged).hasValue(20);
            assertThat(loadResult.errors()).isEqualTo(10);
            assertThat(loadResult.perSecond()).isPositive();
        }
    }
}
