package turtlelab.etcdctl.v3.watch;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import turtlelab.api.Event;
import turtlelab.api.KeyValue;
import turtlelab.api.ResponseHeader;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.TestTimeouts;

/** A fake member whose watch streams each play the next part of a script. */
final class FakeWatchServer implements AutoCloseable {

    private static final String HOST = "127.0.0.1";

    private final Server server;
    private final Deque<Part> script = new ArrayDeque<>();
    private final List<Long> starts = new ArrayList<>();

    /** The responses of one stream, and the status that ends it. */
    private record Part(List<WatchResponse> responses, Status end) {}

    FakeWatchServer() {
        try {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(new Watches())
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String endpoint() {
        return HOST + ":" + server.getPort();
    }

    /** Adds the next stream's responses and final status; the last part is repeated. */
    synchronized void stub(Status end, WatchResponse... responses) {
        script.add(new Part(List.of(responses), end));
    }

    /** The requested start revisions, in order. */
    synchronized List<Long> starts() {
        return List.copyOf(starts);
    }

    static WatchResponse created(long revision) {
        return at(revision).setCreated(true).build();
    }

    static WatchResponse put(long revision) {
        var key = ByteString.copyFromUtf8("k");
        var value = ByteString.copyFromUtf8("v" + revision);
        var pair = KeyValue.newBuilder().setKey(key).setValue(value).setModRevision(revision);
        return at(revision).addEvents(Event.newBuilder().setKv(pair)).build();
    }

    static WatchResponse compacted(long oldest) {
        return at(0).setCanceled(true).setCompactRevision(oldest).build();
    }

    private static WatchResponse.Builder at(long revision) {
        return WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setClusterId(1).setRevision(revision));
    }

    private synchronized Part begin(long start) {
        starts.add(start);
        return script.size() > 1 ? script.removeFirst() : script.getFirst();
    }

    private final class Watches extends WatchGrpc.WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    var part = begin(request.getCreateRequest().getStartRevision());
                    part.responses().forEach(responses::onNext);
                    responses.onError(part.end().asRuntimeException());
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow().awaitTermination(TestTimeouts.seconds(5), TimeUnit.SECONDS);
    }
}
