package turtlelab.labctl.fault.daemon;

import java.io.Closeable;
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
import java.util.TreeMap;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.host.ProcFs;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labcontrol.ResetHandover;
import turtlelab.common.labcontrol.ResetRequest;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.relay.MessageHoldQueue;
import turtlelab.labctl.fault.relay.TrafficObserver;
import turtlelab.labctl.fault.traffic.TrafficRecorder;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The daemon that reconciles a lab with its fault file whenever either changes. It runs in a {@link
 * FaultDaemonProcess}, and keeps no state that a successor could not rebuild.
 */
public final class FaultDaemon {

    /** A node that was just launched takes a moment to appear in the process table. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

    private static final int MAX_LOGGED = 1000;
    private static final Path WORKING_DIR = ProcFs.ofSelf("cwd");

    private final NodeReconciler nodes;
    private final RelayManager relayManager;
    private final ClientRelayManager clientRelays;
    private final CpuThrottler throttler = new CpuThrottler();
    private volatile LiveLab lab;
    private final ReconcileTimer timer = new ReconcileTimer();
    private final ReconcileTimer expiryTimer = new ReconcileTimer();
    private final Set<String> logged = new HashSet<>();
    private final MessageHoldQueue holdQueue;
    private final ResetHandover reset = new ResetHandover();
    private final Thread expiry =
            Thread.ofPlatform().daemon().name("fault-expiry").unstarted(this::healExpiredFaults);
    private Closeable control = () -> {};

    private FaultDaemon(LiveLab lab) {
        this.lab = lab;
        holdQueue = new MessageHoldQueue(lab.faultDaemon().clock(), new TrafficObserver(Clock.SYSTEM, FaultStore::now));
        var inherited = new FaultStore(lab.faultDaemon()).read().faults();
        nodes = new NodeReconciler(
                List.of(
                        new NodeUpdater<>(new NftablesFirewall(), inherited),
                        new NodeUpdater<>(new NetemShaper(), inherited),
                        new NodeUpdater<>(new MemoryLimitInjector(), inherited),
                        new NodeUpdater<>(new NodeFaultClient(), inherited)),
                Clock.SYSTEM);
        relayManager = new RelayManager(nodes.processes(), holdQueue);
        var traffic = new TrafficRecorder(FaultStore::now);
        clientRelays = new ClientRelayManager(holdQueue, traffic);
        var _ = reset.requested().thenRun(timer::wake);
        try {
            control = RelayControlHandler.open(lab.faultDaemon(), holdQueue, timer, traffic, this::requestReset);
        } catch (IOException e) { // relays still work, at normal speed and unobserved
            log(e);
        }
    }

    /** Runs for as long as the lab exists. */
    public static void main(String[] args) throws InterruptedException, IOException {
        var folder = folder().orElseThrow();
        var daemon = new FaultDaemon(LiveLab.on(folder.recorded().orElseThrow(), folder));
        daemon.expiry.start();
        var settled = Deadline.in(SETTLE_TIME, Clock.SYSTEM);
        for (var now = folder(); now.isPresent(); now = folder()) {
            if (daemon.reset.isRequested()) {
                daemon = daemon.replace();
            }
            var pause = ReconcileTimer.IDLE_PAUSE;
            try {
                daemon.reloadLab(now.get());
                pause = daemon.reconcile();
            } catch (LabException | UncheckedIOException e) { // such as a full disk: keep relaying
                daemon.log(e);
            }
            if (daemon.timer.await(settled.isOver() ? pause : ReconcileTimer.RETRY_PAUSE)) {
                settled = Deadline.in(SETTLE_TIME, Clock.SYSTEM);
            }
        }
    }

    private String requestReset() {
        return lab.folder().isEmptied() ? reset.submit() : "refused: the lab is in use";
    }

    /** Ends this daemon's threads and sockets, and returns a new daemon without faults for the same process. */
    private FaultDaemon replace() throws IOException, InterruptedException {
        expiry.interrupt();
        if (!expiry.join(ResetRequest.TIMEOUT)) {
            throw new IOException("the healing of an expired fault does not end");
        }
        control.close();
        throttler.set(lab, new EffectiveFaults(List.of(), 0));
        relayManager.abort();
        clientRelays.abort();
        holdQueue.set(ClockSpeed.FULL, Duration.ZERO); // releases the threads that wait for held messages
        holdQueue.observer().news().signal();
        lab.faultDaemon().deleteState();
        var successor = new FaultDaemon(LiveLab.on(lab.spec(), lab.folder()));
        successor.expiry.start();
        reset.finish();
        return successor;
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

    /** Makes one pass, and returns when the next is due. */
    private Duration reconcile() {
        var store = new FaultStore(lab.faultDaemon());
        var state = store.read();
        var effective = new EffectiveFaults(state.faults(), FaultStore.now());
        var problems = new ArrayList<String>();
        var waiting = new TreeMap<String, String>();
        nodes.refresh(lab, state);
        for (var node : lab.spec().nodes()) {
            try {
                relayManager.reconcile(lab, node);
                nodes.reconcile(lab, node, effective)
                        .ifPresent(it -> waiting.put(node.name(), String.valueOf(it.getMessage())));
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
        if (state.edition() > 0) {
            store.acknowledge(new FaultStore.Ack(state.edition(), String.join("; ", problems), waiting));
        }
        if (state.faults().stream().anyMatch(it -> it.isDueAt(effective.now()))) {
            expiryTimer.wake();
        }
        boolean isUnfinished =
                !problems.isEmpty() || relayManager.hasStartingNodes() || clientRelays.hasStartingNodes();
        return isUnfinished ? ReconcileTimer.RETRY_PAUSE : ReconcileTimer.pauseFor(effective);
    }

    /** Runs on its own thread, since restarting a node takes seconds and needs the main loop. */
    private void healExpiredFaults() {
        while (true) {
            try {
                if (expiryTimer.await(Duration.ofMinutes(1)) && new FaultStore(lab.faultDaemon()).hasExpired()) {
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
