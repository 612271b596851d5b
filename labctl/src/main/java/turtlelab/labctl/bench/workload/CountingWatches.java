package turtlelab.labctl.bench.workload;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchRequest;

/**
 * A set of watches of one key on a few streams. Responses are counted but not parsed, which would
 * cost more CPU than sending them.
 */
public final class CountingWatches implements AutoCloseable {

    private static final MethodDescriptor<WatchRequest, Integer> COUNTED = WatchGrpc.getWatchMethod().toBuilder(
                    WatchGrpc.getWatchMethod().getRequestMarshaller(), new SizeMarshaller())
            .build();
    private static final long TIMEOUT_SECONDS = 60;

    private final List<ClientCall<WatchRequest, Integer>> calls = new ArrayList<>();
    private final AtomicLong responses = new AtomicLong();
    private final AtomicLong closedStreams = new AtomicLong();

    /** Opens the watches round-robin on the streams, and waits until all are created. */
    public CountingWatches(BenchConnections connections, ByteString key, int watches, int streams)
            throws InterruptedException {
        for (int i = 0; i < streams; i++) {
            var call = connections.of(i).newCall(COUNTED, CallOptions.DEFAULT);
            call.start(new CountingListener(), new Metadata());
            call.request(Integer.MAX_VALUE);
            calls.add(call);
        }
        var create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                .build();
        for (int i = 0; i < watches; i++) {
            calls.get(i % streams).sendMessage(create);
        }
        awaitResponses(watches);
    }

    /** Waits until the total number of responses reaches {@code count}. */
    void awaitResponses(long count) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        synchronized (responses) {
            while (responses.get() < count) {
                long left = deadline - System.nanoTime();
                if (left <= 0 || closedStreams.get() > 0) {
                    throw new IllegalStateException("%d of %d watch responses, %d streams failed"
                            .formatted(responses.get(), count, closedStreams.get()));
                }
                responses.wait(Math.max(1, Math.min(1000, left / 1_000_000)));
            }
        }
    }

    long responses() {
        return responses.get();
    }

    @Override
    public void close() {
        calls.forEach(call -> call.cancel("measured", null));
    }

    private final class CountingListener extends ClientCall.Listener<Integer> {

        @Override
        public void onMessage(Integer size) {
            synchronized (responses) {
                responses.incrementAndGet();
                responses.notifyAll();
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            closedStreams.incrementAndGet();
        }
    }

    private static final class SizeMarshaller implements MethodDescriptor.Marshaller<Integer> {

        @Override
        public InputStream stream(Integer size) {
            throw new UnsupportedOperationException("responses are only received, never sent");
        }

        @Override
        public Integer parse(InputStream response) {
            try {
                return response.available();
            } catch (IOException e) {
                throw new IllegalStateException("cannot read an in-memory response", e);
            }
        }
    }
}
