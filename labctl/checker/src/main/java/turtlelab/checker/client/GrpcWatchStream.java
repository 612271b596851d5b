package turtlelab.checker.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.util.HashMap;
import java.util.Map;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchProgressRequest;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.checker.history.WatchReply;

/** One watch stream. It reads a response only when the listener is done with the previous one. */
final class GrpcWatchStream {

    private static final int MAX_PROGRESS_REQUESTS = 3;
    private static final long ALL_WATCHES = -1;
    private static final WatchRequest PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();

    private final BlockingClientCall<WatchRequest, WatchResponse> call;
    private final PrefixCodec prefix;
    private final WatchSpec spec;

    /** The number of each watch by its ID, in the order of creation. */
    private final Map<Long, Integer> numbers = new HashMap<>();

    GrpcWatchStream(Channel channel, PrefixCodec prefix, WatchSpec spec) {
        this.call = ClientCalls.blockingBidiStreamingCall(channel, WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        this.prefix = prefix;
        this.spec = spec;
    }

    void run(CheckClient.WatchListener listener) throws InterruptedException, StatusException {
        try {
            for (int i = 0; i < spec.mode().watches(); i++) {
                call.write(prefix.watch(spec.key(), spec.revision()));
            }
            int requests = spec.mode() == WatchSpec.Mode.PROGRESS ? MAX_PROGRESS_REQUESTS : 0;
            for (var next = call.read(); next != null && deliver(next, listener); next = call.read()) {
                if (next.getWatchId() != ALL_WATCHES && requests-- > 0) {
                    call.write(PROGRESS);
                }
            }
        } finally {
            call.cancel("the watch is over", null);
        }
    }

    /** Returns whether to continue. */
    private boolean deliver(WatchResponse response, CheckClient.WatchListener listener) throws InterruptedException {
        if (response.getCreated()) {
            numbers.put(response.getWatchId(), numbers.size());
        }
        long compacted = response.getCompactRevision();
        if (compacted == 0 && (response.getCreated() || response.getCanceled())) {
            return !response.getCanceled();
        }
        var changes = response.getEventsList().stream().map(prefix::change).toList();
        long progress =
                changes.isEmpty() && compacted == 0 ? response.getHeader().getRevision() : 0;
        // Progress is requested only on a stream of one watch.
        int number = numbers.getOrDefault(response.getWatchId(), 0);
        return listener.accept(number, new WatchReply(0, changes, progress, compacted));
    }
}
