package turtlelab.etcdctl.v3.check;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.random.RandomGenerator;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DefragmentRequest;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.KVGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.RangeRequest;
import turtlelab.common.base.Clock;
import turtlelab.common.base.StdStreams;
import turtlelab.common.text.GoText;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.process.GracefulExit;
import turtlelab.etcdctl.v3.CtlErrors;
import turtlelab.etcdctl.v3.CtlKeyRange;

/**
 * {@code check perf} and {@code check datascale}: they write under an empty prefix, report, and
 * delete their keys, even if interrupted.
 */
public final class CheckCommands {

    private static final int HAS_KEYS = 3;
    private static final double MEGABYTE = 1024.0 * 1024;

    private final GrpcClusterFactory clusterFactory;
    private final StdStreams streams;
    private final Clock time;
    private final ResidentMemory memory;

    public CheckCommands(GrpcClusterFactory clusterFactory, StdStreams streams, Clock time) {
        this.clusterFactory = clusterFactory;
        this.streams = streams;
        this.time = time;
        this.memory = new ResidentMemory(streams.out(), clusterFactory.credentials());
    }

    /** Checks that the cluster sustains a write rate. */
    public void perf(ParsedFlags flags) throws GrpcCallException, InterruptedException {
        perf(flags, PerfLoad.ofRate(flags.text("load", "s")));
    }

    void perf(ParsedFlags flags, PerfLoad load) throws GrpcCallException, InterruptedException {
        var prefix = flags.text("prefix", "/etcdctl-check-perf/");
        refuseKeys(prefix);
        streams.err()
                .println("%d clients write, %d times a second altogether, for %d s"
                        .formatted(load.clients(), load.limit(), load.length().toSeconds()));
        GracefulExit.run(streams.err(), () -> {
            long start = time.nanos();
            var sizes = new PerfLoadGenerator.Sizes(prefix, 256, 1024);
            var stats = write(flags, load, sizes, () -> 0).stats();
            new PerfReport(streams.out()).print(stats, load, Duration.ofNanos(time.nanos() - start));
        });
    }

    /** Measures the first endpoint's memory use for a number of keys. */
    public void datascale(ParsedFlags flags, String endpoint) throws GrpcCallException, InterruptedException {
        datascale(flags, endpoint, PerfLoad.ofScale(flags.text("load", "s")));
    }

    void datascale(ParsedFlags flags, String endpoint, PerfLoad load) throws GrpcCallException, InterruptedException {
        var sizes = new PerfLoadGenerator.Sizes(flags.text("prefix", "/etcdctl-check-datascale/"), 512, 512);
        refuseKeys(sizes.prefix());
        double before = memory.of(endpoint, "before");
        streams.out()
                .println(("Start data scale check for work load [%d key-value pairs, %d bytes per key-value,"
                                + " %d concurrent clients].")
                        .formatted(load.limit(), sizes.key() + sizes.value(), load.clients()));
        GracefulExit.run(streams.err(), () -> {
            var written = write(flags, load, sizes, () -> memory.of(endpoint, "after"));
            new PerfReport(streams.out()).printErrors(written.stats());
            if (!written.stats().errors().isEmpty()) {
                throw new CtlException(CtlErrors.FAILED, "");
            }
            streams.out()
                    .println(String.format(
                            Locale.ROOT,
                            "PASS: Approximate system memory used : %.2f MB.",
                            (written.memory() - before) / MEGABYTE));
        });
    }

    private void refuseKeys(String prefix) throws GrpcCallException {
        var range = CtlKeyRange.prefix(ByteString.copyFromUtf8(prefix));
        var request = RangeRequest.newBuilder()
                .setKey(range.from())
                .setRangeEnd(range.end())
                .setLimit(1)
                .build();
        try (var cluster = clusterFactory.withTimeout()) {
            var found = cluster.read(channel -> KVGrpc.newBlockingStub(channel).range(request));
            if (found.getKvsCount() > 0) {
                throw new CtlException(
                        HAS_KEYS,
                        "Error: prefix %s has keys. Delete with etcdctl del --prefix %s first"
                                .formatted(GoText.quoted(prefix), prefix));
            }
        }
    }

    /** The write statistics, and the memory use after the last write. */
    private record Written(PerfStats stats, double memory) {}

    private Written write(ParsedFlags flags, PerfLoad load, PerfLoadGenerator.Sizes sizes, DoubleSupplier memoryThen)
            throws GrpcCallException, InterruptedException {
        var random = RandomGenerator.getDefault();
        try {
            var stats = new PerfLoadGenerator(clusterFactory, time, random, sizes).write(load);
            return new Written(stats, memoryThen.getAsDouble());
        } finally {
            boolean wasInterrupted = Thread.interrupted();
            clean(flags, sizes.prefix());
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    private void clean(ParsedFlags flags, String prefix) throws GrpcCallException {
        var range = CtlKeyRange.prefix(ByteString.copyFromUtf8(prefix));
        var delete = DeleteRangeRequest.newBuilder().setKey(range.from()).setRangeEnd(range.end());
        try (var cluster = clusterFactory.withoutTimeout()) {
            long revision = cluster.write(
                            channel -> KVGrpc.newBlockingStub(channel).deleteRange(delete.build()))
                    .getHeader()
                    .getRevision();
            if (flags.isOn("auto-compact")) {
                streams.out().println("Compacting with revision " + revision);
                var compaction =
                        CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
                cluster.write(channel -> KVGrpc.newBlockingStub(channel).compact(compaction.build()));
                streams.out().println("Compacted with revision " + revision);
            }
            for (var endpoint : cluster.endpoints()) {
                if (!flags.isOn("auto-defrag")) break;
                streams.out().println("Defragmenting " + GoText.quoted(endpoint));
                cluster.callEndpoint(
                        endpoint,
                        channel -> MaintenanceGrpc.newBlockingStub(channel)
                                .defragment(DefragmentRequest.getDefaultInstance()));
                streams.out().println("Defragmented " + GoText.quoted(endpoint));
            }
        }
    }
}
