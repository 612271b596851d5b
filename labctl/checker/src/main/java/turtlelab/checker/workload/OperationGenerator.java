package turtlelab.checker.workload;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.OpRequest.Guard;
import turtlelab.checker.history.OpRequest.Write;

/** A generator of one client's operations for each {@link Workload}. */
record OperationGenerator(RecordingClient client) {

    /** Few keys, so that clients contend. */
    private static final int KEYS = 8;

    private static final String PREFIX = "k/";
    private static final long TTL = 5;
    private static final long PAUSED_TTL = 2;
    private static final Duration KEEPALIVE_INTERVAL = Duration.ofMillis(500);
    private static final Duration LOCK_INTERVAL = Duration.ofMillis(50);

    /** Whether the workload never waits; the others need dedicated clients. */
    static boolean isNonBlocking(Workload workload) {
        return switch (workload) {
            case LEASES, LOCKS, SLEEPY_HOLDER -> false;
            default -> true;
        };
    }

    void runOnce(Workload workload) throws InterruptedException {
        int key = client.pick(KEYS);
        switch (workload) {
            case KEYS -> singleKey(PREFIX + key);
            case CAS -> swap(PREFIX + key, List.of());
            case TXN ->
                    swap(
                            PREFIX + key,
                            List.of(PREFIX + ((key + 1 + client.pick(KEYS - 1)) % KEYS)));
            case RANGES -> putAndRead(PREFIX + key, OpRequest.get(PREFIX));
            case SERIALIZABLE -> putAndRead(PREFIX + key, OpRequest.serializable(PREFIX + key));
            case LEASES -> lease();
            case LOCKS -> lock(TTL, Duration.ZERO);
            case SLEEPY_HOLDER -> lock(PAUSED_TTL, Duration.ofSeconds(2 * PAUSED_TTL));
        }
    }

    private void singleKey(String key) throws InterruptedException {
        client.send(
                switch (client.pick(5)) {
                    case 0 -> OpRequest.delete(key);
                    case 1, 2 -> OpRequest.get(key);
                    default -> OpRequest.put(key, client.newValue(), 0);
                });
    }

    private void putAndRead(String key, OpRequest read) throws InterruptedException {
        client.send(OpRequest.put(key, client.newValue(), 0));
        client.send(read);
    }

    /**
     * Writes a key, and reads and writes the others, unless the key has changed since it was read.
     */
    private void swap(String key, List<String> others) throws InterruptedException {
        var found = client.send(OpRequest.get(key));
        if (found.succeeded()) {
            var guard =
                    new Guard(key, found.seen().isEmpty() ? 0 : found.seen().getFirst().revision());
            var writes =
                    Stream.concat(Stream.of(key), others.stream())
                            .map(it -> new Write(it, client.newValue()));
            client.send(OpRequest.txn(guard, others, writes.toArray(Write[]::new)));
        }
    }

    private void lease() throws InterruptedException {
        long lease = client.newLease();
        var key = "lease/" + Long.toHexString(lease);
        boolean alive =
                client.send(OpRequest.grant(lease, TTL)).succeeded()
                        && client.send(OpRequest.put(key, client.newValue(), lease)).succeeded();
        for (int left = 1 + client.pick(3); alive && left > 0; left--) {
            client.pause(KEEPALIVE_INTERVAL);
            alive = client.send(OpRequest.withLease(OpRequest.Type.KEEPALIVE, lease)).ttl() > 0;
        }
    }

    private void lock(long ttl, Duration holdTime) throws InterruptedException {
        long lease = client.newLease();
        if (!client.send(OpRequest.grant(lease, ttl)).succeeded()) {
            return;
        }
        if (client.send(OpRequest.withLease(OpRequest.Type.LOCK, lease)).succeeded()) {
            for (var token : client.send(OpRequest.get(OpRequest.lockKey(lease))).seen()) {
                client.pause(holdTime);
                client.send(
                        OpRequest.txn(
                                new Guard(token.key(), token.revision()),
                                List.of(),
                                new Write("fenced", client.newValue())));
            }
        }
        client.send(OpRequest.withLease(OpRequest.Type.REVOKE, lease));
        client.pause(LOCK_INTERVAL);
    }
}
