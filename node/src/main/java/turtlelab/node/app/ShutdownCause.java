package turtlelab.node.app;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.DiskErrors;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.LogThrottle;
import turtlelab.node.consensus.FatalHandler;

/**
 * A holder for the reason why a node must stop on its own. The first reason wins, and is logged
 * before it is published, since the process exit does not wait for the log. Thread-safe.
 */
public final class ShutdownCause implements FatalHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownCause.class);

    private final Path folder;
    private final LogThrottle throttle;
    private final AtomicBoolean known = new AtomicBoolean();
    private final CompletableFuture<Reason> reason = new CompletableFuture<>();

    /** Creates one for a node with this data directory. */
    public ShutdownCause(Path folder, TimeSource time) {
        this.folder = folder;
        this.throttle = new LogThrottle(time);
    }

    /** The reason for the shutdown. */
    public enum Reason {
        /** The cluster has removed this member. */
        REMOVED,
        /** The disk or the program failed: nothing can be trusted any more. */
        FAILED
    }

    /** Completes when the node must stop. */
    public CompletableFuture<Reason> reason() {
        return reason.copy();
    }

    @Override
    public void failed(String what, Throwable cause) {
        if (known.compareAndSet(false, true)) {
            DiskErrors.describe(cause, folder)
                    .ifPresentOrElse(
                            diskError -> {
                                LOG.error("this node must stop: {}", diskError);
                                LOG.debug("{}", what, cause);
                            },
                            () -> LOG.error("this node must stop, since it cannot continue safely: {}", what, cause));
            reason.complete(Reason.FAILED);
        }
    }

    @Override
    public void peerInconsistent(String finding) {
        if (throttle.isDue(finding)) {
            LOG.error(
                    "{}: a member has voted after losing data, so acknowledged writes may be missing;"
                            + " copy every member's data directory before you replace one",
                    finding);
        }
    }

    @Override
    public void removed() {
        if (known.compareAndSet(false, true)) {
            LOG.error("the member has been permanently removed from the cluster;"
                    + " to use this machine again, wipe the data dir and add a new member");
            reason.complete(Reason.REMOVED);
        }
    }
}
