package turtlelab.etcdctl.v3.lease;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import turtlelab.api.LockGrpc;
import turtlelab.api.LockRequest;
import turtlelab.common.base.Clock;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.process.ChildCommand;
import turtlelab.etcdctl.process.GracefulExit;
import turtlelab.etcdctl.v3.CtlErrors;

/**
 * {@code lock}: acquires a lock and holds it until a signal arrives or a command exits. The server
 * does the queueing; this client keeps the lock's lease alive.
 */
public final class LockCommand {

    private static final long TTL_SECONDS = 10;

    private final GrpcClusterFactory clusterFactory;
    private final StdStreams streams;
    private final Clock time;

    public LockCommand(GrpcClusterFactory clusterFactory, StdStreams streams, Clock time) {
        this.clusterFactory = clusterFactory;
        this.streams = streams;
        this.time = time;
    }

    public void run(ParsedFlags flags, Display display) throws GrpcCallException, InterruptedException {
        var args = flags.args();
        if (args.isEmpty()) {
            throw CtlErrors.badArguments("lock takes a lock name argument and an optional command to execute");
        }
        var name = ByteString.copyFromUtf8(args.getFirst());
        var command = args.subList(1, args.size());
        long ttl = flags.number("ttl", TTL_SECONDS);
        GracefulExit.run(streams.err(), () -> {
            for (boolean isDone = false; !isDone; ) {
                try (var session = CtlSession.open(clusterFactory::withTimeout, time, ttl)) {
                    isDone = lockAndHold(session, name, command, display);
                }
            }
        });
    }

    /** Returns false if it must be retried with a new session. */
    private boolean lockAndHold(CtlSession session, ByteString name, List<String> command, Display display)
            throws GrpcCallException, InterruptedException {
        var request =
                LockRequest.newBuilder().setName(name).setLease(session.lease()).build();
        var lock = SessionCalls.call(
                clusterFactory, channel -> LockGrpc.newBlockingStub(channel).lock(request));
        if (lock.isEmpty()) {
            return false;
        }
        var key = lock.get().getKey();
        if (!command.isEmpty()) {
            run(command, key.toStringUtf8(), lock.get().getHeader().getRevision());
            return true;
        }
        var pair = SessionCalls.get(clusterFactory, key);
        if (pair.getKvsCount() == 0) {
            throw new CtlException(CtlErrors.FAILED, "Error: lock lost on init");
        }
        display.get(pair);
        SessionCalls.hold(session, "Error: session expired");
        return true;
    }

    private void run(List<String> command, String key, long revision) {
        var environment = Map.of("ETCD_LOCK_KEY", key, "ETCD_LOCK_REV", String.valueOf(revision));
        var failure = new ChildCommand(command, environment).run(streams);
        if (failure.isPresent()) {
            throw new CtlException(
                    failure.get().exitCode(), "Error: " + failure.get().message());
        }
    }
}
