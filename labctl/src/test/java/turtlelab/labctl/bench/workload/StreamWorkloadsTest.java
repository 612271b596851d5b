package turtlelab.labctl.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.KVGrpc.KVImplBase;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseGrpc.LeaseImplBase;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.WatchGrpc.WatchImplBase;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.tls.Tls;

class StreamWorkloadsTest {

    private static final Duration SHORT = Duration.ofMillis(300);

    private final AtomicLong puts = new AtomicLong();
    private final AtomicLong keepAlives = new AtomicLong();
    private final List<StreamObserver<WatchResponse>> watches = new CopyOnWriteArrayList<>();
    private Server server;

    @BeforeEach
    void serve() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new NotifyingKv())
                .addService(new Watch())
                .addService(new Lease())
                .build()
                .start();
    }

    @AfterEach
    void end() {
        server.shutdownNow();
    }

    @Test
    void aFanOutCountsEveryDeliveredEvent() throws InterruptedException {
        var loadResult = new FanOutWorkload(50, 3).run(urls(), SHORT);
        assertThat(watches).hasSize(50);
        assertThat(loadResult.perSecond()).isPositive().isLessThanOrEqualTo(50.0 * puts.get() / 0.3);
        assertThat(loadResult.p50Nanos()).isPositive();
        assertThat(loadResult.errors()).isZero();
    }

    @Test
    void everyClientKeepsItsOwnLeaseAlive() throws InterruptedException {
        var loadResult = new KeepAliveWorkload(8).run(urls(), SHORT);
        assertThat(keepAlives.get()).isGreaterThan(8);
        assertThat(loadResult.perSecond()).isPositive().isLessThanOrEqualTo(keepAlives.get() / 0.3);
        assertThat(loadResult.errors()).isZero();
    }

    private BenchTargets urls() {
        return new BenchTargets(List.of("http://127.0.0.1:" + server.getPort()), Tls.NONE);
    }

    private final class NotifyingKv extends KVImplBase {
        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> response) {
            puts.incrementAndGet();
            for (var watch : watches) {
                synchronized (watch) {
                    watch.onNext(WatchResponse.getDefaultInstance());
                }
            }
            response.onNext(PutResponse.getDefaultInstance());
            response.onCompleted();
        }
    }

    private final class Watch extends WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
            return new Requests<>() {
                @Override
                public void onNext(WatchRequest request) {
                    watches.add(responses);
                    responses.onNext(WatchResponse.newBuilder().setCreated(true).build());
                }
            };
        }
    }

    private final class Lease extends LeaseImplBase {
        @Override
        public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> response) {
            response.onNext(LeaseGrantResponse.newBuilder().setID(7).build());
            response.onCompleted();
        }

        @Override
        public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(StreamObserver<LeaseKeepAliveResponse> responses) {
            return new Requests<>() {
                @Override
                public void onNext(LeaseKeepAliveRequest request) {
                    keepAlives.incrementAndGet();
                    responses.onNext(
                            LeaseKeepAliveResponse.newBuilder().setTTL(600).build());
                }
            };
        }
    }

    private abstract static class Requests<T> implements StreamObserver<T> {
        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
