package turtlelab.node.app;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.labcontrol.ResetHandover;
import turtlelab.node.app.systemd.SystemdNotifier;
import turtlelab.node.base.DiskErrors;
import turtlelab.node.labcontrol.LabControlServer;

/** The process lifecycle of a node: start, wait, and shut down gracefully on a signal. */
final class NodeDaemon {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDaemon.class);
    private static final long MIN_SHUTDOWN_MILLIS = 2000;

    /** The limit is below the ten seconds after which labctl and Docker give up on a stop. */
    private static final long MAX_SHUTDOWN_MILLIS = 9000;

    private static final int SHUTDOWN_WAITS = 10;
    private static final int EXIT_FAILURE = 1;

    private NodeDaemon() {}

    /** Runs a node until it stops, and a new one after each reset by its lab; returns the exit code. */
    static int run(NodeLaunch first) {
        var next = Optional.of(first);
        while (next.isPresent()) {
            var reset = runNode(next.get());
            next = reset.flatMap(it -> new StandbyListener(first).awaitLaunch(it));
        }
        return EXIT_FAILURE;
    }

    /** Returns the request for which the node was closed; empty if the process must exit. */
    private static Optional<ResetHandover> runNode(NodeLaunch launch) {
        var config = launch.config();
        launch.settings().warnings().forEach(LOG::warn);
        logStartup(config);
        var data = config.directories().data();
        LabControlServer lab;
        Node node;
        try {
            lab = new LabControlServer(launch.environment(), data);
            node = Node.start(config, lab);
            lab.listen(node.inspector()::handle, node.inspector().engine().activity());
        } catch (Exception e) {
            if (e instanceof NodeStartException) {
                LOG.error("{}", e.getMessage());
            } else {
                logFailure("this node cannot start", e, data);
            }
            return Optional.empty();
        }
        var notifier = SystemdNotifier.from(System.getenv());
        var timeout = shutdownTimeout(config.behaviour().timing().election());
        var hook = new Thread(() -> shutDown(node, notifier, data, timeout), "shutdown-hook");
        Runtime.getRuntime().addShutdownHook(hook);
        notifier.ready("serving clients on " + config.urls().listenClient());
        CompletableFuture.anyOf(node.shutdownReason(), lab.reset().requested()).join();
        if (lab.reset().isRequested()) {
            Runtime.getRuntime().removeShutdownHook(hook);
            return closeForReset(node, lab, data);
        }
        switch (node.shutdownReason().join()) {
            case FAILED -> Runtime.getRuntime().halt(EXIT_FAILURE);
            case REMOVED -> LOG.info("exiting");
        }
        return Optional.empty();
    }

    private static Optional<ResetHandover> closeForReset(Node node, LabControlServer lab, Path data) {
        try (node) {
            lab.stop();
        } catch (Exception e) {
            logFailure("the reset failed", e, data);
            return Optional.empty();
        }
        return Optional.of(lab.reset());
    }

    /** Logs the stack trace only when a bug may be the cause. */
    private static void logFailure(String what, Exception failure, Path data) {
        var diskError = DiskErrors.describe(failure, data);
        if (diskError.isPresent()) {
            LOG.error("{}: {}", what, diskError.get());
            LOG.debug("{}", what, failure);
        } else if (failure instanceof IOException) {
            LOG.error("{}", failure.getMessage());
        } else {
            LOG.error("{}: internal error or machine failure", what, failure);
        }
    }

    private static void logStartup(NodeConfig config) {
        LOG.info(
                "turtled {} (etcd API {}), name {}, data dir {}",
                NodeVersion.own(),
                config.behaviour().info().version(),
                config.name(),
                config.directories().data());
        LOG.info(
                "listening for peers on {}, for clients on {}, advertising {} and {}",
                config.urls().listenPeer(),
                config.urls().listenClient(),
                config.bootstrap().advertisedPeerUrls(),
                config.urls().advertiseClient());
        config.security().warnings().forEach(LOG::warn);
    }

    /**
     * SIGTERM: transfers leadership, then closes everything; a hanging disk cannot block the exit.
     */
    private static void shutDown(Node node, SystemdNotifier notifier, Path data, Duration timeout) {
        notifier.stopping();
        var closing = Thread.ofPlatform().daemon().name("closing").unstarted(() -> close(node, data));
        closing.start();
        try {
            // In several waits, so that a stall of the whole host uses up only one of them.
            for (int i = 0; i < SHUTDOWN_WAITS; i++) {
                if (closing.join(timeout.dividedBy(SHUTDOWN_WAITS))) {
                    return;
                }
            }
            LOG.warn("shutdown timed out; acknowledged writes are on disk, so exiting now");
            Runtime.getRuntime().halt(EXIT_FAILURE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Two election timeouts, since a machine that needs a long one also needs longer to close its files. */
    static Duration shutdownTimeout(Duration election) {
        return Duration.ofMillis(Math.clamp(2 * election.toMillis(), MIN_SHUTDOWN_MILLIS, MAX_SHUTDOWN_MILLIS));
    }

    private static void close(Node node, Path data) {
        try {
            node.close();
            LOG.info("stopped gracefully");
        } catch (Exception e) {
            logFailure("shutdown failed", e, data);
        }
    }
}
