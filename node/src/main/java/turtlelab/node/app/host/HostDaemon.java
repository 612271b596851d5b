package turtlelab.node.app.host;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.app.NodeConfig;
import turtlelab.node.app.auto.AutoClusterHost;
import turtlelab.node.app.auto.HostConfig;
import turtlelab.node.app.systemd.SystemdNotifier;
import turtlelab.node.base.DiskErrors;
import turtlelab.node.base.TimeSource;

/** The process lifecycle of a host of an automatic cluster. */
public final class HostDaemon {
    private static final Logger LOG = LoggerFactory.getLogger(HostDaemon.class);

    private static final int EXIT_FAILURE = 1;

    private HostDaemon() {}

    /** Runs a host until it is signalled to stop; returns the exit code. */
    public static int run(NodeConfig config, HostConfig host, String version, List<String> warnings) {
        warnings.forEach(LOG::warn);
        LOG.info("turtled {}, host {} of an automatic cluster, data dir {}", version, host.name(), host.directory());
        LOG.info(
                "once it is a member, it listens for clients on {} and for peers on {}",
                config.urls().listenClient(),
                config.urls().listenPeer());
        config.security().warnings().forEach(LOG::warn);
        try {
            var running = AutoClusterHost.of(host, new EmbeddedNodeLauncher(config, TimeSource.SYSTEM));
            var notifier = SystemdNotifier.from(System.getenv());
            SignalHandler.install(running, notifier);
            running.run(() -> notifier.ready("a host of an automatic cluster"));
            LOG.info("stopped {}", running.skippedRemoval() ? "without member removal" : "gracefully");
            return 0;
        } catch (Exception e) {
            LOG.error("{}", DiskErrors.describe(e, host.directory()).orElse(e.getMessage()));
            return EXIT_FAILURE;
        }
    }
}
