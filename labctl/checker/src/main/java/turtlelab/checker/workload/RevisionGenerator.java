package turtlelab.checker.workload;

import java.time.Duration;
import turtlelab.checker.client.WatchSpec;
import turtlelab.checker.history.OpRequest;

/** A generator of one client's requests that name a revision, and of maintenance calls. */
record RevisionGenerator(RecordingClient client, KnownRevisions revisions) {

    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration WATCH_LENGTH = Duration.ofMillis(400);
    private static final Duration SLOW_WATCH_LENGTH = Duration.ofSeconds(5);

    void read(String key) throws InterruptedException {
        var read = client.pick(2) == 0 ? OpRequest.get(key) : OpRequest.txn(key);
        client.send(read.atRevision(revisions.any(client)));
    }

    void readAndWrite(String key) throws InterruptedException {
        var txn = OpRequest.txn(key, new OpRequest.Write(key, client.newValue()));
        client.send(txn.atRevision(revisions.any(client)));
        client.pause(INTERVAL);
    }

    void watch(String key) throws InterruptedException {
        var mode = client.pick(2) == 0 ? WatchSpec.Mode.PLAIN : WatchSpec.Mode.PROGRESS;
        client.watch(new WatchSpec(key, revisions.any(client), mode, WATCH_LENGTH), Duration.ZERO);
        client.pause(INTERVAL.dividedBy(2));
    }

    void watchSlowly(String key) throws InterruptedException {
        client.pause(MAINTENANCE_INTERVAL);
        if (client.pick(5) == 0) {
            var spec = new WatchSpec(key, revisions.delivered() + 1, WatchSpec.Mode.CONGESTED, SLOW_WATCH_LENGTH);
            client.watch(spec, SLOW_WATCH_LENGTH.multipliedBy(2).dividedBy(3));
        }
    }

    void compact() throws InterruptedException {
        client.pause(MAINTENANCE_INTERVAL.plus(INTERVAL.multipliedBy(client.pick(5))));
        long revision = revisions.recent(client);
        if (revision > 0 && client.send(OpRequest.compact(revision)).succeeded()) {
            revisions.noteCompacted(revision);
        }
    }

    /** Compacts at the revision of a rewrite, once a later write shows that the history has it. */
    void rewrite(String key) throws InterruptedException {
        var rewritten = client.send(OpRequest.ofLastKey(OpRequest.Type.REWRITE));
        client.send(OpRequest.put(key, client.newValue(), 0));
        client.pause(INTERVAL.dividedBy(4));
        if (rewritten.succeeded()
                && revisions.delivered() > rewritten.revision()
                && client.send(OpRequest.compact(rewritten.revision())).succeeded()) {
            revisions.noteCompacted(rewritten.revision());
            client.pause(INTERVAL); // etcd's readers see the compaction after its next commit
        }
        client.send(OpRequest.ofLastKey(OpRequest.Type.READ_REWRITTEN));
        client.pause(MAINTENANCE_INTERVAL);
    }

    void defragment() throws InterruptedException {
        client.pause(MAINTENANCE_INTERVAL);
        if (client.pick(10) == 0) {
            client.send(OpRequest.defragment());
        }
    }
}
