package turtlelab.labctl.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.Tree;
import turtlelab.drivers.local.Detached;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.motion.LabClock;
import turtlelab.join.motion.Pace;
import turtlelab.labctl.lab.background.OwnJava;

/**
 * A handle to the process and directory of a lab's fault daemon, which relays links and maintains faults while no labctl runs.
 */
public final class Lodge {

    private static final String MAIN = "turtlelab.labctl.warden.Warden";
    private static final String WANTED = "relay";
    private static final int KNOCK_MILLIS = 200;

    private final LabFolder folder;

    public Lodge(LabFolder folder) {
        this.folder = folder;
    }

    /**
 * The daemon's directory, whose name cannot collide with a node's.
 */
    public Path path() {
        return folder.path().resolve("warden.d");
    }

    public Path log() {
        return path().resolve("warden.log");
    }

    /**
 * The clock that the nodes follow. While the fault daemon runs, only it sets the clock.
 */
    public LabClock clock() {
        try {
            return LabClock.open(clockFile(), Clock.SYSTEM);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
 * The current speed of the lab's clock.
 */
    public Pace pace() {
        return LabClock.paceIn(clockFile(), Clock.SYSTEM);
    }

    /**
     * Throws a {@link LabFailure} in a slowed lab.
     *
     * @param why what is not possible then, as a clause
     */
    public void requireFullSpeed(String why) {
        if (pace() != Pace.FULL) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "the time of this lab is slowed, so %s: run `labctl time normal` first"
                            .formatted(why));
        }
    }

    private Path clockFile() {
        return path().resolve("clock");
    }

    /**
 * Sets the relay mode for nodes that start from now on.
 */
    public void relay(Relayed wanted) {
        folder.keep(WANTED, wanted.name());
    }

    /**
 * The configured relay mode, if any.
 */
    public Optional<Relayed> wanted() {
        return folder.kept(WANTED).map(Relayed::valueOf);
    }

    /**
 * The relay mode that the node was last started with.
 */
    public Relayed relayed(NodeSpec node) {
        return folder.kept(WANTED + "." + node.name()).map(Relayed::valueOf).orElse(Relayed.NONE);
    }

    /**
 * Records that a node is about to start; returns the environment that puts it behind the relay.
 */
    Map<String, String> admit(NodeSpec node, NodeConf conf, String address, Ports ports) {
        var wanted = wanted().orElse(Relayed.NONE);
        var changes = wanted.changes(conf, address, ports);
        // A node with hand-edited listen addresses is not relayed.
        var relayed = changes.size() == wanted.of(ports).size() ? wanted : Relayed.NONE;
        if (relayed != relayed(node)) {
            folder.keep(WANTED + "." + node.name(), relayed.name());
        }
        var environment = new HashMap<String, String>();
        if (relayed != Relayed.NONE) {
            summon();
            environment.putAll(changes);
        }
        if (Files.exists(clockFile())) { // also without the relay: no node may outrun its leader
            environment.put(LabClock.VARIABLE, clockFile().toString());
        }
        return environment;
    }

    /** Whether the node's peers would be refused because the relay has not opened its port yet. */
    public boolean keepsOutPeers(NodeSpec node, String address, Ports ports) {
        if (relayed(node) == Relayed.NONE) {
            return false;
        }
        try (var knock = new Socket()) {
            knock.connect(new InetSocketAddress(address, ports.peer()), KNOCK_MILLIS);
            return false;
        } catch (IOException e) { // a timeout is caused by a fault
            return e instanceof ConnectException;
        }
    }

    public boolean isManned() {
        return warden().process().isPresent();
    }

    /**
 * Whether the fault daemon was started and has died.
 */
    public boolean isDeserted() {
        return Files.exists(log()) && !isManned();
    }

    /**
 * Starts the fault daemon unless it is running; a new one resets the clock to normal speed.
 */
    public synchronized void summon() {
        try {
            Files.createDirectories(path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!Files.exists(clockFile())) {
            var _ = clock();
        } else if (pace() != Pace.FULL && !isManned()) {
            clock().set(Pace.FULL, Duration.ZERO);
        }
        warden().launch(List.of(), OwnJava.running(MAIN, List.of()));
    }

    /**
 * Kills the fault daemon and deletes all faults; their effects disappear with the nodes.
 */
    public void dismiss() throws InterruptedException {
        warden().process()
                .flatMap(it -> ProcessHandle.of(it.pid()))
                .ifPresent(ProcessHandle::destroyForcibly);
        Deadline.in(Duration.ofSeconds(10), Clock.SYSTEM)
                .await(Duration.ofMillis(10), () -> !isManned());
        Tree.remove(path());
    }

    private Detached warden() {
        return new Detached(path(), log());
    }
}
