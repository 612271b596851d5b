package turtlelab.labctl.bench.workload;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;

/**
 * A workload with many watches of one key on the leader. The key is rewritten once all watches have
 * the previous event. It measures events delivered, and the latency to the last watch.
 */
public record FanOutWorkload(int watches, int streams) implements BenchWorkload {

    private static final ByteString KEY = ByteString.copyFromUtf8("bench/watched");
    private static final ByteString VALUE = ByteString.copyFromUtf8("turtle..".repeat(32));
    private static final int CONNECTIONS = 4;
    private static final long CALL_SECONDS = 10;

    @Override
    public String name() {
        return "fan-out, %d watches on %d stream%s".formatted(watches, streams, streams == 1 ? "" : "s");
    }

    @Override
    public LoadResult run(BenchTargets targets, Duration length) throws InterruptedException {
        var leader = targets.first();
        try (var writing = BenchConnections.open(leader, 1);
                var watching = BenchConnections.open(leader, Math.min(streams, CONNECTIONS));
                var watchers = new CountingWatches(watching, KEY, watches, streams)) {
            var kv = KVGrpc.newBlockingStub(writing.of(0));
            var put = PutRequest.newBuilder().setKey(KEY).setValue(VALUE).build();
            var benchHistogram = new BenchHistogram();
            long start = System.nanoTime();
            long before = watchers.responses();
            while (benchHistogram.count() < MIN_REQUESTS || System.nanoTime() - start < length.toNanos()) {
                long sent = System.nanoTime();
                kv.withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS).put(put);
                watchers.awaitResponses(before + watches * (benchHistogram.count() + 1));
                benchHistogram.add(System.nanoTime() - sent);
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            return new LoadResult(
                    watches * benchHistogram.count() / seconds,
                    benchHistogram.quantile(0.5),
                    benchHistogram.quantile(0.99),
                    0);
        }
    }
}
