package turtlelab.labctl.lab;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.common.base.Clock;
import turtlelab.common.host.HostSystem;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.LabClock;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.ResetRequest;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.DetachedProcess;

/**
 * A handle to the process and directory of a lab's fault daemon, which relays links and maintains
 * faults while no labctl runs.
 */
public final class FaultDaemonProcess {

    /** The request on the control socket that makes the daemon reconcile at once. */
    public static final String WAKE = "wake";

    private static final String MAIN = "turtlelab.labctl.fault.daemon.FaultDaemon";
    private static final String RELAY_KEY = "relay";
    private static final int PROBE_TIMEOUT_MILLIS = 200;

    private final LabFolder folder;

    public FaultDaemonProcess(LabFolder folder) {
        this.folder = folder;
    }

    /** The daemon's directory, whose name cannot collide with a node's. */
    public Path path() {
        return folder.path().resolve("warden.d");
    }

    public Path log() {
        return path().resolve("warden.log");
    }

    /** The clock that the nodes follow. While the fault daemon runs, only it sets the clock. */
    public LabClock clock() {
        try {
            return LabClock.open(clockFile(), Clock.SYSTEM);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The current speed of the lab's clock. */
    public ClockSpeed pace() {
        return LabClock.speedIn(clockFile(), Clock.SYSTEM);
    }

    /**
     * Throws a {@link LabException} in a slowed lab.
     *
     * @param why what is not possible then, as a clause
     */
    public void requireFullSpeed(String why) {
        if (pace() != ClockSpeed.FULL) {
            throw LabException.refused(
                    "the time of this lab is slowed, so %s: run `labctl time normal` first".formatted(why));
        }
    }

    private Path clockFile() {
        return path().resolve("clock");
    }

    /** Sets the relay mode for nodes that start from now on. */
    public void setRelayMode(RelayMode wanted) {
        folder.save(RELAY_KEY, wanted.name());
    }

    /** The configured relay mode, if any. */
    public Optional<RelayMode> relayMode() {
        return folder.saved(RELAY_KEY).map(RelayMode::valueOf);
    }

    /** The relay mode that the node was last started with. */
    public RelayMode relayModeOf(NodeSpec node) {
        return folder.saved(RELAY_KEY + "." + node.name())
                .map(RelayMode::valueOf)
                .orElse(RelayMode.NONE);
    }

    /**
     * Records that a node is about to start; returns the environment that puts it behind the relay.
     */
    Map<String, String> prepareLaunch(NodeSpec node, NodeConf conf, NodePlacement placement) {
        var wanted = relayMode().orElse(RelayMode.NONE);
        var changes = wanted.changes(conf, placement);
        // A node that listens on all addresses, or on a host name, is not relayed.
        var relayMode = changes.size() == wanted.of(placement).size() ? wanted : RelayMode.NONE;
        if (relayMode != relayModeOf(node)) {
            folder.save(RELAY_KEY + "." + node.name(), relayMode.name());
        }
        var environment = new HashMap<String, String>();
        if (relayMode != RelayMode.NONE) {
            ensureRunning();
            environment.putAll(changes);
        }
        if (Files.exists(clockFile())) { // also without the relay: no node may outrun its leader
            environment.put(LabClock.VARIABLE, clockFile().toString());
        }
        return environment;
    }

    /** Whether the node's peers would be refused because the relay has not opened its port yet. */
    public boolean isRelayPortClosed(NodeSpec node, NodePlacement placement) {
        if (relayModeOf(node) == RelayMode.NONE) {
            return false;
        }
        try (var probe = new Socket()) {
            probe.connect(
                    new InetSocketAddress(
                            placement.peer().host(), placement.peer().port()),
                    PROBE_TIMEOUT_MILLIS);
            return false;
        } catch (IOException e) { // a timeout is caused by a fault
            return e instanceof ConnectException;
        }
    }

    /** Tells the daemon that its files or a node's process have changed. It does not wait for the response. */
    public void wake() {
        try (var connection = new LabSocket(path()).connect()) {
            connection.send(WAKE);
        } catch (IOException _) { // A daemon that is not listening yet reconciles when it starts.
        }
    }

    public Optional<NodeProcess> process() {
        return daemon().process();
    }

    public boolean isRunning() {
        return daemon().isRunning();
    }

    /** Whether the fault daemon was started and has died. */
    public boolean hasDied() {
        return Files.exists(log()) && !isRunning();
    }

    /** Starts the fault daemon unless it is running; a new one resets the clock to normal speed. */
    public synchronized void ensureRunning() {
        try {
            Files.createDirectories(path());
            LabClock.create(clockFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (pace() != ClockSpeed.FULL && !isRunning()) {
            clock().set(ClockSpeed.FULL, Duration.ZERO);
        }
        daemon().launch(List.of(), ChildJvm.command(MAIN, List.of()), this::useCopyOfJar);
    }

    /** Windows cannot replace a jar that is in use, and the daemon runs until the lab ends. */
    private void useCopyOfJar(ProcessBuilder daemon) {
        var classPath = daemon.environment().getOrDefault("CLASSPATH", "");
        if (!HostSystem.isWindows() || !classPath.endsWith(".jar") || classPath.contains(File.pathSeparator)) {
            return;
        }
        try {
            var copy =
                    Files.copy(Path.of(classPath), path().resolve("daemon.jar"), StandardCopyOption.REPLACE_EXISTING);
            daemon.environment().put("CLASSPATH", copy.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the daemon of a new lab, whose pauses last until time is resumed. */
    public void startWithoutPauseLimit(ClockSpeed speed) {
        ensureRunning();
        var clock = clock(); // the daemon writes it only on request
        clock.removePauseLimit();
        clock.set(speed, Duration.ZERO);
    }

    /** Kills the fault daemon and deletes all faults; their effects disappear with the nodes. */
    public void stop() throws InterruptedException {
        daemon().kill();
        FileTree.remove(path());
    }

    /** Makes the daemon forget its faults, relays and clock. One that cannot is stopped. */
    public void reset() throws InterruptedException {
        try {
            new LabSocket(path()).send(ResetRequest.LINE, ResetRequest.TIMEOUT);
        } catch (IOException _) {
            stop();
        }
    }

    /** Deletes all files but those that identify the process. The daemon does this itself, during a reset. */
    public void deleteState() {
        FileTree.removeAllBut(path(), Set.of(log(), daemon().pidFile().path()));
    }

    private DetachedProcess daemon() {
        return new DetachedProcess(path(), log());
    }
}
