package turtlelab.checker.workload;

import java.time.Duration;
import java.util.List;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.OpRequest.Guard;
import turtlelab.checker.history.OpRequest.Write;

/** A generator of one client's lease and lock requests. */
record LeaseGenerator(RecordingClient client) {

    private static final long TTL = 5;
    private static final long SHORT_TTL = 2;
    private static final long LOCK_WAIT_SECONDS = 6;
    private static final Duration KEEPALIVE_INTERVAL = Duration.ofMillis(500);
    private static final Duration ROUND_INTERVAL = Duration.ofMillis(50);

    void keepAliveAndAbandon() throws InterruptedException {
        long lease = client.newLease();
        boolean alive = grant(lease, TTL) && put(key(lease), lease);
        for (int left = 1 + client.pick(3); alive && left > 0; left--) {
            client.pause(KEEPALIVE_INTERVAL);
            alive = send(OpRequest.Type.KEEPALIVE, lease).ttl() > 0;
        }
    }

    /** Attaches two keys, may detach one, and then abandons the lease or revokes and reuses it. */
    void revoke() throws InterruptedException {
        long lease = client.newLease();
        var second = key(lease) + "b";
        if (grant(lease, SHORT_TTL) && put(key(lease), lease) && put(second, lease)) {
            boolean detached = client.pick(3) == 0 && put(second, 0);
            if (client.pick(4) > 0 && send(OpRequest.Type.REVOKE, lease).succeeded()) {
                send(OpRequest.Type.KEEPALIVE, lease);
                put(key(lease), lease);
                client.send(OpRequest.get(second));
            }
            if (detached) {
                client.send(OpRequest.delete(second));
            }
        }
        client.pause(KEEPALIVE_INTERVAL);
    }

    void lock() throws InterruptedException {
        writeUnderLock("", TTL, Duration.ZERO);
    }

    /** Uses a lock of its own, since it would block the other clients for seconds. */
    void lockAndPause() throws InterruptedException {
        writeUnderLock("paused", SHORT_TTL, Duration.ofSeconds(2 * SHORT_TTL));
    }

    private void writeUnderLock(String name, long ttl, Duration holdTime) throws InterruptedException {
        long lease = client.newLease();
        if (!grant(lease, ttl)) {
            return;
        }
        var lock = OpRequest.lock(name, lease, 0);
        if (client.send(lock).succeeded()) {
            for (var token : client.send(OpRequest.get(lock.lockKey())).seen()) {
                client.pause(holdTime);
                client.send(OpRequest.txn(
                        new Guard(token.key(), token.revision()), List.of(), new Write("fenced", client.newValue())));
            }
        }
        send(OpRequest.Type.REVOKE, lease);
        client.pause(ROUND_INTERVAL);
    }

    /** Takes a new lock twice without keepalives, so that either lease may expire first. */
    void waitForLock() throws InterruptedException {
        long holder = client.newLease();
        var name = Long.toHexString(holder);
        for (long lease : List.of(holder, client.newLease())) {
            if (grant(lease, SHORT_TTL + client.pick(3))) {
                client.send(OpRequest.lock(name, lease, LOCK_WAIT_SECONDS));
            }
        }
    }

    private static String key(long lease) {
        return "lease/" + Long.toHexString(lease);
    }

    private boolean grant(long lease, long ttl) throws InterruptedException {
        return client.send(OpRequest.grant(lease, ttl)).succeeded();
    }

    private boolean put(String key, long lease) throws InterruptedException {
        return client.send(OpRequest.put(key, client.newValue(), lease)).succeeded();
    }

    private OpReply send(OpRequest.Type type, long lease) throws InterruptedException {
        return client.send(OpRequest.withLease(type, lease));
    }
}
