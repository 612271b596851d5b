package turtlelab.judge.load;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.judge.history.Request;
import turtlelab.judge.history.Request.Guard;
import turtlelab.judge.history.Request.Verb;
import turtlelab.judge.history.Request.Write;

/**
 * A generator of one client's operations for each {@link Workload}.
 */
record Habits(Client client) {

    /**
 * Few keys, so that clients contend.
 */
    private static final int KEYS = 8;

    private static final String FOLDER = "k/";
    private static final long TTL = 5;
    private static final long SLEEPY_TTL = 2;
    private static final Duration BETWEEN_KEEPALIVES = Duration.ofMillis(500);
    private static final Duration BETWEEN_LOCKS = Duration.ofMillis(50);

    /**
 * Whether the workload never waits; the others need dedicated clients.
 */
    static boolean isBrisk(Workload workload) {
        return switch (workload) {
            case LEASES, LOCKS, SLEEPY_HOLDER -> false;
            default -> true;
        };
    }

    void once(Workload workload) throws InterruptedException {
        int key = client.pick(KEYS);
        switch (workload) {
            case KEYS -> plain(FOLDER + key);
            case CAS -> swap(FOLDER + key, List.of());
            case TXN ->
                    swap(
                            FOLDER + key,
                            List.of(FOLDER + ((key + 1 + client.pick(KEYS - 1)) % KEYS)));
            case RANGES -> putAndRead(FOLDER + key, Request.get(FOLDER));
            case SERIALIZABLE -> putAndRead(FOLDER + key, Request.serializable(FOLDER + key));
            case LEASES -> lease();
            case LOCKS -> lock(TTL, Duration.ZERO);
            case SLEEPY_HOLDER -> lock(SLEEPY_TTL, Duration.ofSeconds(2 * SLEEPY_TTL));
        }
    }

    private void plain(String key) throws InterruptedException {
        client.send(
                switch (client.pick(5)) {
                    case 0 -> Request.delete(key);
                    case 1, 2 -> Request.get(key);
                    default -> Request.put(key, client.newValue(), 0);
                });
    }

    private void putAndRead(String key, Request read) throws InterruptedException {
        client.send(Request.put(key, client.newValue(), 0));
        client.send(read);
    }

    /**
     * Writes a key, and reads and writes the others, unless the key has changed since it was read.
     */
    private void swap(String key, List<String> others) throws InterruptedException {
        var found = client.send(Request.get(key));
        if (found.answered()) {
            var guard =
                    new Guard(key, found.seen().isEmpty() ? 0 : found.seen().getFirst().revision());
            var writes =
                    Stream.concat(Stream.of(key), others.stream())
                            .map(it -> new Write(it, client.newValue()));
            client.send(Request.txn(guard, others, writes.toArray(Write[]::new)));
        }
    }

    private void lease() throws InterruptedException {
        long lease = client.newLease();
        var key = "lease/" + Long.toHexString(lease);
        boolean lives =
                client.send(Request.grant(lease, TTL)).answered()
                        && client.send(Request.put(key, client.newValue(), lease)).answered();
        for (int left = 1 + client.pick(3); lives && left > 0; left--) {
            client.pause(BETWEEN_KEEPALIVES);
            lives = client.send(Request.withLease(Verb.KEEPALIVE, lease)).ttl() > 0;
        }
    }

    private void lock(long ttl, Duration nap) throws InterruptedException {
        long lease = client.newLease();
        if (!client.send(Request.grant(lease, ttl)).answered()) {
            return;
        }
        if (client.send(Request.withLease(Verb.LOCK, lease)).answered()) {
            for (var token : client.send(Request.get(Request.lockKey(lease))).seen()) {
                client.pause(nap);
                client.send(
                        Request.txn(
                                new Guard(token.key(), token.revision()),
                                List.of(),
                                new Write("fenced", client.newValue())));
            }
        }
        client.send(Request.withLease(Verb.REVOKE, lease));
        client.pause(BETWEEN_LOCKS);
    }
}
