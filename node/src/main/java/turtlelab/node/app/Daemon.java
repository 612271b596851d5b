package turtlelab.node.app;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.app.supervisor.Supervisor;
import turtlelab.node.base.DiskTrouble;
import turtlelab.node.lab.LabSwitch;

/**
 * The process lifecycle of a node: start, wait, and shut down gracefully on a signal.
 */
final class Daemon {
    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);
    private static final Duration LEAVE = Duration.ofMillis(1900);
    private static final int FAILED = 1;

    private Daemon() {}

    /**
 * Runs a node until it stops; returns the exit code.
 */
    static int run(NodeConfig config, List<String> warnings) {
        warnings.forEach(LOG::warn);
        announce(config);
        var data = config.directories().data();
        Node node;
        try {
            var lab = new LabSwitch(System.getenv());
            node = Node.start(config, lab.time(), lab.disk());
            lab.listenIn(data, node.lens()::answer);
        } catch (Exception e) {
            if (e instanceof StartFailure) {
                LOG.error("{}", e.getMessage());
            } else {
                tell("this node cannot start", e, data);
            }
            return FAILED;
        }
        var supervisor = Supervisor.in(System.getenv());
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> leave(node, supervisor, data), "shutdown-hook"));
        supervisor.ready("serving clients on " + config.urls().listenClient());
        switch (node.end().join()) {
            case FAILED -> Runtime.getRuntime().halt(FAILED);
            case REMOVED -> LOG.info("exiting");
        }
        return FAILED;
    }

    /**
 * Logs the stack trace only when a bug may be the cause.
 */
    private static void tell(String what, Exception failure, Path data) {
        var trouble = DiskTrouble.in(failure, data);
        if (trouble.isPresent()) {
            LOG.error("{}: {}", what, trouble.get());
            LOG.debug("{}", what, failure);
        } else if (failure instanceof IOException) {
            LOG.error("{}", failure.getMessage());
        } else {
            LOG.error("{}: internal error or machine failure", what, failure);
        }
    }

    private static void announce(NodeConfig config) {
        LOG.info(
                "turtled {} (etcd API {}), name {}, data dir {}",
                Version.own(),
                Version.ETCD,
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
    private static void leave(Node node, Supervisor supervisor, Path data) {
        supervisor.stopping();
        var closing =
                Thread.ofPlatform().daemon().name("closing").unstarted(() -> close(node, data));
        closing.start();
        try {
            if (!closing.join(LEAVE)) {
                LOG.warn(
                        "shutdown timed out; acknowledged writes are on disk, so exiting now");
                Runtime.getRuntime().halt(FAILED);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void close(Node node, Path data) {
        try {
            node.close();
            LOG.info("stopped gracefully");
        } catch (Exception e) {
            tell("shutdown failed", e, data);
        }
    }
}
