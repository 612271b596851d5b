package turtlelab.etcdctl;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import turtlelab.api.KVGrpc;
import turtlelab.api.KeyValue;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.api.StatusRequest;
import turtlelab.api.StatusResponse;
import turtlelab.common.base.TestTimeouts;

/** A fake gRPC member with one key, {@code one = uno}, unless it is set to fail. */
final class FakeV3Member implements AutoCloseable {

    private static final String HOST = "127.0.0.1";
    private static final ResponseHeader HEADER = ResponseHeader.newBuilder()
            .setClusterId(-1)
            .setMemberId(2)
            .setRevision(3)
            .setRaftTerm(4)
            .build();

    private final Server server;
    private final AtomicInteger puts = new AtomicInteger();
    private final AtomicBoolean failsNextStatus = new AtomicBoolean();
    private final Optional<Status> failure;

    private FakeV3Member(Optional<Status> failure) {
        this.failure = failure;
        try {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(new Keys())
                    .addService(new Maintenance())
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static FakeV3Member healthy() {
        return new FakeV3Member(Optional.empty());
    }

    /** Returns a leaderless member that fails every call with this status. */
    static FakeV3Member failing(Status status) {
        return new FakeV3Member(Optional.of(status));
    }

    String endpoint() {
        return HOST + ":" + server.getPort();
    }

    void timeOutNextStatus() {
        failsNextStatus.set(true);
    }

    /** How many puts arrived. */
    int puts() {
        return puts.get();
    }

    private <T> void respond(StreamObserver<T> to, T response) {
        failure.ifPresentOrElse(status -> to.onError(status.asRuntimeException()), () -> {
            to.onNext(response);
            to.onCompleted();
        });
    }

    private final class Keys extends KVGrpc.KVImplBase {

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> observer) {
            puts.incrementAndGet();
            respond(observer, PutResponse.newBuilder().setHeader(HEADER).build());
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            var one = KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("one"))
                    .setValue(ByteString.copyFromUtf8("uno"))
                    .setCreateRevision(2)
                    .setModRevision(3)
                    .setVersion(2)
                    .build();
            respond(
                    observer,
                    RangeResponse.newBuilder()
                            .setHeader(HEADER)
                            .addKvs(one)
                            .setCount(1)
                            .build());
        }
    }

    private final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {

        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
            if (failsNextStatus.getAndSet(false)) {
                observer.onError(Status.DEADLINE_EXCEEDED.asRuntimeException());
                return;
            }
            observer.onNext(StatusResponse.newBuilder().setHeader(HEADER).build());
            observer.onCompleted();
        }
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow().awaitTermination(TestTimeouts.seconds(5), TimeUnit.SECONDS);
    }
}
