package turtlelab.etcdctl.v3.check;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.random.RandomGenerator;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.common.base.Clock;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.v3.CtlErrors;

/** A generator of concurrent writes, with a thread and a connection per client. */
record PerfLoadGenerator(GrpcClusterFactory clusterFactory, Clock time, RandomGenerator random, Sizes sizes) {

    private static final double NANOS = 1e9;

    /** The key prefix, and the key and value sizes in bytes. */
    record Sizes(String prefix, int key, int value) {}

    /**
     * Runs the load.
     *
     * @return the statistics of the writes
     */
    PerfStats write(PerfLoad load) throws InterruptedException {
        var stats = new PerfStats();
        var requests = new ArrayBlockingQueue<Optional<PutRequest>>(load.clients());
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < load.clients(); i++) {
            threads.add(Thread.ofVirtual().start(() -> serve(requests, stats)));
        }
        try {
            if (load.length().isZero()) {
                for (int i = 0; i < load.limit(); i++) requests.put(Optional.of(request()));
            } else {
                pace(load, requests);
            }
            for (int i = 0; i < load.clients(); i++) requests.put(Optional.empty());
            for (var thread : threads) thread.join();
        } finally {
            threads.forEach(Thread::interrupt);
        }
        return stats;
    }

    private void pace(PerfLoad load, BlockingQueue<Optional<PutRequest>> requests) throws InterruptedException {
        long end = time.nanos() + load.length().toNanos();
        long step = (long) (NANOS / load.limit());
        for (long due = time.nanos(); due - end < 0; due = Math.max(due + step, time.nanos())) {
            long early = due - time.nanos();
            if (early > 0) time.pause(Duration.ofNanos(early));
            requests.put(Optional.of(request()));
        }
    }

    private PutRequest request() {
        var key = new byte[sizes.key()];
        var unique = new byte[Long.BYTES];
        random.nextBytes(unique);
        System.arraycopy(unique, 0, key, 0, unique.length);
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(sizes.prefix()).concat(ByteString.copyFrom(key)))
                .setValue(ByteString.copyFrom(new byte[sizes.value()]))
                .build();
    }

    private void serve(BlockingQueue<Optional<PutRequest>> requests, PerfStats stats) {
        try (var cluster = clusterFactory.withoutTimeout()) {
            for (var next = requests.take(); next.isPresent(); next = requests.take()) {
                var request = next.get();
                long start = time.nanos();
                try {
                    cluster.write(channel -> KVGrpc.newBlockingStub(channel).put(request));
                    stats.succeeded(time.nanos() - start);
                } catch (GrpcCallException e) {
                    stats.failed(CtlErrors.text(e));
                }
            }
        } catch (InterruptedException _) { // nobody waits for the rest
            return;
        }
    }
}
