package turtlelab.labctl.fault.daemon;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.relay.MessageHoldQueue;
import turtlelab.labctl.fault.relay.TrafficObserver;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The daemon that reconciles a lab with its fault file, many times a second. It runs in a {@link
 * FaultDaemonProcess}, and keeps no state that a successor could not rebuild.
 */
public final class FaultDaemon {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration IDLE_POLL_INTERVAL = Duration.ofMillis(200);
    private static final int MAX_LOGGED = 1000;
    private static final Path WORKING_DIR = Path.of("/proc/self/cwd");

    private final NodeProcessCache processes = new NodeProcessCache();
    private final RelayManager relayManager;
    private final ClientRelayManager clientRelays;
    private final CpuThrottler throttler = new CpuThrottler();
    private final List<NodeUpdater<?>> updaters;
    private volatile LiveLab lab;
    private volatile Duration pause = POLL_INTERVAL;
    private final Set<String> logged = new HashSet<>();

    private FaultDaemon(LiveLab lab) {
        this.lab = lab;
        var holdQueue =
                new MessageHoldQueue(lab.faultDaemon().clock(), new TrafficObserver(Clock.SYSTEM, FaultStore::now));
        relayManager = new RelayManager(processes, holdQueue);
        clientRelays = new ClientRelayManager(holdQueue);
        try {
            RelayControlHandler.open(lab.faultDaemon(), holdQueue);
        } catch (IOException e) { // relays still work, at normal speed and unobserved
            log(e);
        }
        var inherited = new FaultStore(lab.faultDaemon()).read().faults();
        updaters = List.of(
                new NodeUpdater<>(new NftablesFirewall(), inherited),
                new NodeUpdater<>(new NetemShaper(), inherited),
                new NodeUpdater<>(new NodeFaultClient(), inherited));
    }

    /** Runs for as long as the lab exists. */
    public static void main(String[] args) throws InterruptedException {
        var folder = folder().orElseThrow();
        var daemon = new FaultDaemon(LiveLab.on(folder.recorded().orElseThrow(), folder));
        Thread.ofPlatform().daemon().name("fault-expiry").start(daemon::healExpiredFaults);
        for (var now = folder(); now.isPresent(); now = folder()) {
            try {
                daemon.reloadLab(now.get());
                daemon.reconcile();
            } catch (LabException | UncheckedIOException e) { // such as a full disk: keep relaying
                daemon.log(e);
            }
            Clock.SYSTEM.pause(daemon.pause);
        }
    }

    /** The lab's folder, even if it has been moved. */
    private static Optional<LabFolder> folder() {
        try {
            var workingDir = Files.isSymbolicLink(WORKING_DIR)
                    ? WORKING_DIR
                    : Path.of("").toAbsolutePath();
            return Optional.of(new LabFolder(workingDir.toRealPath().resolve("..")))
                    .filter(LabFolder::isRecorded);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void reloadLab(LabFolder folder) {
        folder.recorded()
                .filter(it -> !it.equals(lab.spec())
                        || !folder.path().equals(lab.folder().path()))
                .ifPresent(it -> lab = LiveLab.on(it, folder));
    }

    private void reconcile() {
        var store = new FaultStore(lab.faultDaemon());
        var state = store.read();
        var effective = new EffectiveFaults(state.faults(), FaultStore.now());
        var problems = new ArrayList<String>();
        processes.refresh(lab, state);
        for (var node : lab.spec().nodes()) {
            try {
                relayManager.reconcile(lab, node);
                updaters.forEach(updater -> updater.reconcile(lab, node, processes.of(node), effective));
            } catch (IOException | LabException e) {
                problems.add(node.name() + ": " + e.getMessage());
                log(e);
            }
        }
        try {
            clientRelays.reconcile(lab, effective);
        } catch (IOException | LabException e) { // must not keep the nodes' faults from being healed
            log(e);
        }
        relayManager.set(effective, !state.faults().isEmpty() && new SupportedFaults(lab).hasFirewall());
        throttler.set(lab, effective);
        pause = state.faults().isEmpty() && !relayManager.hasStartingNodes() ? IDLE_POLL_INTERVAL : POLL_INTERVAL;
        if (state.edition() > 0) {
            store.acknowledge(new FaultStore.Ack(state.edition(), String.join("; ", problems)));
        }
    }

    /** Runs on its own thread, since restarting a node takes seconds and needs the main loop. */
    private void healExpiredFaults() {
        while (true) {
            try {
                Clock.SYSTEM.pause(pause);

                if (new FaultStore(lab.faultDaemon()).hasExpired()) {
                    new FaultInjector(lab, ProgressReporter.silent()).healExpired();
                }
            } catch (LabException | UncheckedIOException e) {
                log(e);
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private synchronized void log(Exception problem) {
        var message = String.valueOf(problem.getMessage());
        if (logged.size() < MAX_LOGGED && logged.add(message)) {
            System.err.println(Instant.now() + " " + message);
        }
    }
}
