package turtlelab.node.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.IoErrors;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.common.labcontrol.ControlSocketServer;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.ResetHandover;
import turtlelab.common.labcontrol.ResetRequest;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagParser;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.app.log.LogSetup;

/**
 * A listener for the next start of a process whose node was reset. Its control socket is in the working directory,
 * because the lab deletes the data directory.
 */
final class StandbyListener {

    private static final Logger LOG = LoggerFactory.getLogger(StandbyListener.class);

    /** Some lessons let the participant start a node. After this time, that start takes a new process. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

    private final NodeLaunch first;
    private final CompletableFuture<Optional<NodeLaunch>> next = new CompletableFuture<>();

    StandbyListener(NodeLaunch first) {
        this.first = first;
    }

    /** Finishes the reset, and returns the next start; empty if the process should exit. */
    Optional<NodeLaunch> awaitLaunch(ResetHandover reset) {
        var socket = new LabSocket(Path.of(""));
        try (var _ = ControlSocketServer.open("lab-control", socket.listen(), () -> this::handle)) {
            reset.finish();
            var launch = next.completeOnTimeout(Optional.empty(), IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            Files.deleteIfExists(socket.file());
            launch.ifPresent(it -> LogSetup.changeLevel(it.settings().text("log-level")));
            return launch;
        } catch (IOException e) {
            LOG.error("cannot wait for the next start: {}", IoErrors.describe(e));
            return Optional.empty();
        }
    }

    private String handle(String request) throws IOException {
        var start = ControlConnection.parse(request, ResetRequest.Start.class);
        try {
            var settings = FlagSettings.of(FlagParser.parse(start.arguments()).values(), start.environment());
            var launch = new NodeLaunch(settings, NodeConfig.of(settings), start.environment());
            return launch.fitsProcessOf(first) && next.complete(Optional.of(launch))
                    ? LabSocket.DONE
                    : "refused: these settings need a new process";
        } catch (ConfigException _) { // the new process explains the mistake
            return "refused: the settings are invalid";
        }
    }
}
