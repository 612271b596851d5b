package turtlelab.ctl.v3.lease;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import java.util.List;
import java.util.Map;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.Clusters;
import turtlelab.ctl.display.Display;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.flag.Flags;
import turtlelab.ctl.process.Child;
import turtlelab.ctl.process.OrderlyEnd;
import turtlelab.ctl.v3.Failures;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Streams;

/**
 * {@code lock}: acquires a lock and holds it until a signal arrives or a command exits. The server does the queueing; this client keeps the lock's lease alive.
 */
public final class LockCommand {

    private static final long TTL_SECONDS = 10;

    private final Clusters clusters;
    private final Streams streams;
    private final Clock time;

    public LockCommand(Clusters clusters, Streams streams, Clock time) {
        this.clusters = clusters;
        this.streams = streams;
        this.time = time;
    }

    public void run(Flags flags, Display display) throws CallFailed, InterruptedException {
        var words = flags.words();
        if (words.isEmpty()) {
            throw Failures.badArguments(
                    "lock takes a lock name argument and an optional command to execute");
        }
        var name = ByteString.copyFromUtf8(words.getFirst());
        var command = words.subList(1, words.size());
        long ttl = flags.number("ttl", TTL_SECONDS);
        OrderlyEnd.of(
                streams.err(),
                () -> {
                    for (boolean isDone = false; !isDone; ) {
                        try (var session = Session.open(clusters::limited, time, ttl)) {
                            isDone = lockAndHold(session, name, command, display);
                        }
                    }
                });
    }

    /**
 * Returns false if it must be retried with a new session.
 */
    private boolean lockAndHold(
            Session session, ByteString name, List<String> command, Display display)
            throws CallFailed, InterruptedException {
        var request = LockRequest.newBuilder().setName(name).setLease(session.lease()).build();
        var lock =
                Waiting.call(clusters, channel -> LockGrpc.newBlockingStub(channel).lock(request));
        if (lock.isEmpty()) {
            return false;
        }
        var key = lock.get().getKey();
        if (!command.isEmpty()) {
            run(command, key.toStringUtf8(), lock.get().getHeader().getRevision());
            return true;
        }
        var pair = Waiting.get(clusters, key);
        if (pair.getKvsCount() == 0) {
            throw new CtlFailure(Failures.FAILED, "Error: lock lost on init");
        }
        display.get(pair);
        Waiting.hold(session, "Error: session expired");
        return true;
    }

    private void run(List<String> command, String key, long revision) {
        var environment = Map.of("ETCD_LOCK_KEY", key, "ETCD_LOCK_REV", String.valueOf(revision));
        var failure = new Child(command, environment).run(streams);
        if (!failure.isEmpty()) {
            throw new CtlFailure(Failures.FAILED, "Error: " + failure);
        }
    }
}
