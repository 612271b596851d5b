package turtlelab.checker.workload;

import java.util.List;
import java.util.stream.Stream;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.OpRequest.Guard;
import turtlelab.checker.history.OpRequest.Write;

/**
 * A generator of one client's operations for each {@link Workload}.
 *
 * @param neighbour a client of the next member
 */
record OperationGenerator(RecordingClient client, RecordingClient neighbour, KnownRevisions revisions) {

    /** Few keys, so that clients contend. */
    private static final int KEYS = 8;

    private static final String PREFIX = "k/";

    void runOnce(Workload workload) throws InterruptedException {
        int number = client.pick(KEYS);
        var key = PREFIX + number;
        var leases = new LeaseGenerator(client);
        var past = new RevisionGenerator(client, revisions);
        switch (workload) {
            case KEYS -> singleKey(key);
            case CAS -> swap(key, List.of());
            case TXN -> swap(key, List.of(PREFIX + ((number + 1 + client.pick(KEYS - 1)) % KEYS)));
            case RANGES -> putAndRead(key, OpRequest.get(PREFIX));
            case SERIALIZABLE -> putAndRead(key, OpRequest.serializable(key));
            case LEASES -> leases.keepAliveAndAbandon();
            case LOCKS -> leases.lock();
            case SLEEPY_HOLDER -> leases.lockAndPause();
            case REVOKES -> leases.revoke();
            case LOCK_WAITERS -> leases.waitForLock();
            case OLD_READS -> past.read(client.pick(2) == 0 ? key : PREFIX);
            case WATCHES -> past.watch(List.of(key, PREFIX, "", "").get(client.pick(4)));
            case SLOW_WATCHES -> past.watchSlowly(key);
            case COMPACTION -> past.compact();
            case DEFRAGMENTATION -> past.defragment();
            case OLD_TXN -> past.readAndWrite(key);
            case REWRITE -> past.rewrite(key);
            case MANY_LEASES -> new ManyLeasesGenerator(client, neighbour).runOnce();
            case ALL -> throw new IllegalArgumentException("the workloads are not expanded");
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
            var guard = new Guard(
                    key, found.seen().isEmpty() ? 0 : found.seen().getFirst().revision());
            var writes = Stream.concat(Stream.of(key), others.stream()).map(it -> new Write(it, client.newValue()));
            client.send(OpRequest.txn(guard, others, writes.toArray(Write[]::new)));
        }
    }
}
