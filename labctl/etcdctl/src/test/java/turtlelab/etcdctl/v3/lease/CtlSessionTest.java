package turtlelab.etcdctl.v3.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseGrpc;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcTimeouts;

class CtlSessionTest {
    private static final Duration LIMIT = TestTimeouts.ofSeconds(30);
    private final AtomicInteger grants = new AtomicInteger();

    @Test
    void aGrantIsRetriedWhenTheLeaderIsLost() throws Exception {
        assertThat(leaseAfter(2, Status.UNAVAILABLE)).isEqualTo(3);
    }

    @Test
    void aClusterThatFindsNoLeaderIsGivenUp() {
        assertThatThrownBy(() -> leaseAfter(100, Status.UNAVAILABLE)).isInstanceOf(GrpcCallException.class);
        assertThat(grants).hasValue(4);
    }

    @Test
    void aRefusalIsFinal() {
        assertThatThrownBy(() -> leaseAfter(1, Status.OUT_OF_RANGE)).isInstanceOf(GrpcCallException.class);
    }

    private long leaseAfter(int failures, Status failure) throws Exception {
        var leases = new LeaseGrpc.LeaseImplBase() {
            @Override
            public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> to) {
                if (grants.incrementAndGet() <= failures) {
                    to.onError(failure.asException());
                } else {
                    to.onNext(LeaseGrantResponse.newBuilder()
                            .setID(grants.get())
                            .setTTL(60)
                            .build());
                    to.onCompleted();
                }
            }
        };
        var server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(leases)
                .build()
                .start();
        var endpoints = List.of("127.0.0.1:" + server.getPort());
        try (var session =
                CtlSession.open(() -> new GrpcCluster(endpoints, GrpcTimeouts.of(LIMIT, LIMIT)), Clock.SYSTEM, 60)) {
            return session.lease();
        } finally {
            server.shutdownNow();
        }
    }
}
