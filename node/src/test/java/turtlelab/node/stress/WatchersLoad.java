package turtlelab.node.stress;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.TestTimeouts;

/** A load that opens watches on distinct keys over one stream until they are rejected. */
public final class WatchersLoad implements StressLoad {
    private static final int MAX_WATCHES = 400_000;
    private static final ByteString KEY = ByteString.copyFromUtf8("watched-0");

    private final Refusals refusals = new Refusals();

    @Override
    public void run(InetSocketAddress node, Duration time) throws InterruptedException {
        var channel = NettyChannelBuilder.forAddress(node).usePlaintext().build();
        var client = new Client();
        var _ = WatchGrpc.newStub(channel).watch(client);
        if (!client.refused.await(time.toSeconds() + TestTimeouts.seconds(60), TimeUnit.SECONDS)) {
            refusals.add("neither refused nor served");
        }
        var put = PutRequest.newBuilder().setKey(KEY).setValue(KEY);
        var _ = KVGrpc.newBlockingStub(channel).put(put.build());
        if (!client.told.await(TestTimeouts.seconds(60), TimeUnit.SECONDS)) {
            refusals.add("the first watch heard nothing");
        }
        channel.shutdownNow().awaitTermination(TestTimeouts.seconds(60), TimeUnit.SECONDS);
    }

    @Override
    public List<String> missing(ManagedChannel node) {
        var range = RangeRequest.newBuilder().setKey(KEY).build();
        return KVGrpc.newBlockingStub(node).range(range).getCount() == 1 ? List.of() : List.of("it");
    }

    @Override
    public Refusals refusals() {
        return refusals;
    }

    private final class Client implements ClientResponseObserver<WatchRequest, WatchResponse> {
        final CountDownLatch refused = new CountDownLatch(1);
        final CountDownLatch told = new CountDownLatch(1);
        private int asked;

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> node) {
            node.setOnReadyHandler(() -> {
                while (node.isReady() && asked < MAX_WATCHES && refused.getCount() > 0) {
                    var key = ByteString.copyFromUtf8("watched-" + asked++);
                    var create = WatchCreateRequest.newBuilder().setKey(key);
                    node.onNext(
                            WatchRequest.newBuilder().setCreateRequest(create).build());
                }
            });
        }

        @Override
        public void onNext(WatchResponse response) {
            if (response.getCanceled()) {
                refusals.add(response.getCancelReason());
                refused.countDown();
            } else if (response.getEventsCount() > 0) {
                told.countDown();
            } else if (response.getWatchId() == MAX_WATCHES - 1) {
                refused.countDown();
            }
        }

        @Override
        public void onError(Throwable failure) {
            if (told.getCount() > 0) { // Otherwise we closed the stream.
                refusals.add(failure);
                refused.countDown();
            }
        }

        @Override
        public void onCompleted() {
            refused.countDown();
        }
    }
}
