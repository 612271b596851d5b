package turtlelab.labctl.bench;

import com.google.protobuf.ByteString;
import turtlelab.labctl.bench.workload.BenchConnections;
import turtlelab.labctl.bench.workload.CountingWatches;

/**
 * A benchmark of the leader's memory growth with idle watches of one key, a thousand per stream.
 */
record IdleWatchBench(BenchLab lab) {

    private static final ByteString KEY = ByteString.copyFromUtf8("bench/idle");
    private static final int WATCHES_PER_STREAM = 1000;
    private static final int CONNECTIONS = 4;
    private static final double MEBI = 1024.0 * 1024.0;

    double megabytes(int watches) throws InterruptedException {
        long before = lab.residentBytes();
        int streams = Math.max(1, watches / WATCHES_PER_STREAM);
        try (var connections = BenchConnections.open(lab.targets().first(), CONNECTIONS);
                var _ = new CountingWatches(connections, KEY, watches, streams)) {
            return (lab.residentBytes() - before) / MEBI;
        }
    }
}
