package turtlelab.checker.workload;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;

/**
 * A generator of requests like those of etcd's Go client, which renews all its leases on one
 * stream.
 *
 * @param revoker a client of another member, where there is one
 */
record ManyLeasesGenerator(RecordingClient client, RecordingClient revoker) {
    private static final int LEASES = 100;
    private static final long TTL = 5;
    private static final long PROBE_TTL = 2;
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);
    private static final Duration ROUND_INTERVAL = Duration.ofMillis(500);

    void runOnce() throws InterruptedException {
        var wanted = LongStream.generate(client::newLease).limit(LEASES).boxed().toList();
        var granted = alive(
                wanted,
                client.sendAll(
                        wanted.stream().map(it -> OpRequest.grant(it, TTL)).toList()));
        if (!granted.isEmpty()) {
            revokeInTurn(alive(granted, keepAliveWhileProbing(granted)));
        }
        client.pause(ROUND_INTERVAL);
    }

    /** The grants show whether the member served other requests while keepalives waited. */
    private List<OpReply> keepAliveWhileProbing(List<Long> leases) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var stream = threads.submit(() -> client.keepAliveAll(leases));
            try {
                do {
                    client.send(OpRequest.grant(client.newLease(), PROBE_TTL));
                    client.pause(PROBE_INTERVAL);
                } while (!stream.isDone());
                return stream.get();
            } finally {
                stream.cancel(true);
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        }
    }

    /** One member acknowledges the revocation, and another must know of it at once. */
    private void revokeInTurn(List<Long> leases) throws InterruptedException {
        for (long lease : leases) {
            var keepAlive = OpRequest.withLease(OpRequest.Type.KEEPALIVE, lease);
            if (client.send(keepAlive).ttl() <= 0
                    || !revoker.send(OpRequest.withLease(OpRequest.Type.REVOKE, lease))
                            .succeeded()) {
                return;
            }
            client.send(keepAlive);
        }
    }

    private static List<Long> alive(List<Long> leases, List<OpReply> replies) {
        return IntStream.range(0, leases.size())
                .filter(i -> replies.get(i).ttl() > 0)
                .mapToObj(leases::get)
                .toList();
    }
}
