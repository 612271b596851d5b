package turtlelab.labctl.bench.workload;

import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;

/** A closed-loop keepalive workload in which each client has its own lease and stream. */
public record KeepAliveWorkload(int clients) implements BenchWorkload {

    private static final int CONNECTIONS = 6;
    private static final long TTL_SECONDS = 600;
    private static final long GRACE_SECONDS = 15;

    @Override
    public String name() {
        return "keepalive, " + clients + " clients";
    }

    @Override
    public LoadResult run(BenchTargets targets, Duration length) throws InterruptedException {
        try (var connections = BenchConnections.open(targets, CONNECTIONS)) {
            var leases = new long[clients];
            Arrays.setAll(leases, client -> grant(connections.of(client)));
            var run = new Run(clients, length);
            for (int i = 0; i < clients; i++) {
                new Client(run, leases[i], LeaseGrpc.newStub(connections.of(i))).next();
            }
            return run.awaitResult();
        }
    }

    private static long grant(Channel node) {
        return LeaseGrpc.newBlockingStub(node)
                .withDeadlineAfter(GRACE_SECONDS, TimeUnit.SECONDS)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                .getID();
    }

    private static final class Run {

        private final BenchHistogram benchHistogram = new BenchHistogram();
        private final AtomicLong errors = new AtomicLong();
        private final CountDownLatch done;
        private final long lengthNanos;
        private final long start = System.nanoTime();

        Run(int clients, Duration length) {
            this.done = new CountDownLatch(clients);
            this.lengthNanos = length.toNanos();
        }

        boolean isOver(long now) {
            return now - start >= lengthNanos;
        }

        LoadResult awaitResult() throws InterruptedException {
            if (!done.await(lengthNanos / 1_000_000_000 + GRACE_SECONDS, TimeUnit.SECONDS)) {
                errors.incrementAndGet();
            }
            return LoadResult.of(benchHistogram, System.nanoTime() - start, errors.get());
        }
    }

    private static final class Client implements StreamObserver<LeaseKeepAliveResponse> {

        private final Run run;
        private final LeaseKeepAliveRequest request;
        private final StreamObserver<LeaseKeepAliveRequest> requests;
        private long sent;
        private long count;

        Client(Run run, long lease, LeaseGrpc.LeaseStub node) {
            this.run = run;
            this.request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
            this.requests = node.leaseKeepAlive(this); // no callback before the first request
        }

        void next() {
            sent = System.nanoTime();
            if (count++ >= MIN_REQUESTS && run.isOver(sent)) {
                requests.onCompleted();
                run.done.countDown();
            } else {
                requests.onNext(request);
            }
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            run.benchHistogram.add(System.nanoTime() - sent);
            if (response.getTTL() <= 0) {
                run.errors.incrementAndGet();
            }
            next();
        }

        @Override
        public void onError(Throwable failure) {
            run.errors.incrementAndGet();
            run.done.countDown();
        }

        @Override
        public void onCompleted() {}
    }
}
