package turtlelab.labctl.lab.temporary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.local.ExitWatchdog;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.lab.ChildJvm;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A lab beside the user's, in a temporary folder and on addresses that no lab has. It is removed
 * when it is closed, or else when this process ends.
 */
public final class TemporaryLab implements AutoCloseable {

    /** The name prefix of their temporary directories. */
    public static final String FOLDER_PREFIX = "labctl-spare-";

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    private final ReservedSubnet net;
    private final LiveLab live;
    private final ExitWatchdog watchdog;

    private TemporaryLab(ReservedSubnet net, LiveLab live) {
        this.net = net;
        this.live = live;
        var state = List.of(live.folder().path().toString());
        this.watchdog = ExitWatchdog.start(ChildJvm.command(TemporaryLab.class.getName(), state));
    }

    /**
     * Allocates a lab of local processes without starting it.
     *
     * @param heap Java heap of each turtled
     * @param count the number of nodes, which are named after the engine
     */
    public static TemporaryLab open(Engine engine, String heap, int count) {
        return open(net ->
                new LabSpec("local", engine, "spare", heap, Ports.STANDARD, "none", net.nodes(engine.id(), count)));
    }

    /** Allocates a short-lived lab that differs from this one only in its addresses. */
    public static TemporaryLab open(LabSpec template) {
        var lab = open(net -> template.withNodes(net.adopt(template.nodes())));
        lab.live.folder().markShortLived();
        return lab;
    }

    private static TemporaryLab open(Function<ReservedSubnet, LabSpec> plan) {
        LocalDriver.requireSupported();
        var net = ReservedSubnet.reserve();
        try {
            var lab = plan.apply(net);
            var state = Files.createTempDirectory(FOLDER_PREFIX).resolve(LabFolder.NAME);
            return new TemporaryLab(net, LiveLab.on(lab, new LabFolder(state)));
        } catch (IOException e) {
            net.close();
            throw new UncheckedIOException(e);
        }
    }

    /** Run by the watchdog: removes the lab with this state folder. */
    public static void main(String[] args) throws InterruptedException {
        remove(new LabFolder(Path.of(args[0])), Optional.empty());
    }

    /** The lab itself. */
    public LiveLab live() {
        return live;
    }

    /**
     * Until the result is closed, Ctrl-C prints a notice and interrupts the calling thread, which
     * must close its labs.
     */
    public static CtrlCHandler closedAtCtrlC(ProgressReporter progress) {
        return CtrlCHandler.interruptsThisThread(() -> progress.note("labctl: interrupted: removing its labs"));
    }

    /** Destroys the lab, even if the thread was interrupted. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            remove(live.folder(), Optional.of(live.spec()));
            watchdog.close();
        } catch (InterruptedException _) {
            interrupted = true;
        } finally {
            net.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Prefers the record to the plan, since another labctl may have added nodes. The daemons are
     * killed: the data is not needed, and in a graceful stop the last would wait for the others.
     */
    private static void remove(LabFolder folder, Optional<LabSpec> planned) throws InterruptedException {
        var recorded = folder.recorded().or(() -> planned);
        if (recorded.isPresent()) {
            var lab = LiveLab.on(recorded.get(), folder);
            InParallel.forEach(lab.spec().nodes(), node -> lab.signal(node, Signal.KILL));
            new DownAction(lab, ProgressReporter.silent(), STOP_TIMEOUT).run();
        }
        var temporary = folder.path().resolveSibling("");
        if (String.valueOf(temporary.getFileName()).startsWith(FOLDER_PREFIX)) {
            FileTree.remove(temporary);
        }
    }
}
