package turtlelab.labctl.lab.action;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A lab beside the user's: processes in a temporary folder, on loopback addresses that no lab has.
 * Closing it removes everything.
 */
public final class TemporaryLab implements AutoCloseable {

    /** The name prefix of their temporary directories. */
    public static final String FOLDER_PREFIX = "labctl-spare-";

    private static final String INTERRUPTED =
            "labctl: interrupted: removing its labs. Ctrl-C again leaves them running; `labctl down"
                    + " --lab FOLDER/lab.yaml` removes one, its FOLDER is "
                    + Path.of(System.getProperty("java.io.tmpdir"), FOLDER_PREFIX + "*");

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    private final ReservedSubnet net;
    private final Path folder;
    private final LiveLab live;

    private TemporaryLab(ReservedSubnet net, Path folder, LiveLab live) {
        this.net = net;
        this.folder = folder;
        this.live = live;
    }

    /**
     * Allocates a lab without starting it.
     *
     * @param heap Java heap of each turtled
     * @param count the number of nodes, which are named after the engine
     */
    public static TemporaryLab open(Engine engine, String heap, int count) {
        var net = ReservedSubnet.reserve();
        try {
            var nodes = net.nodes(engine.id(), count);
            var lab = new Lab("local", engine, "spare", heap, Ports.STANDARD, "none", nodes);
            var folder = Files.createTempDirectory(FOLDER_PREFIX);
            var state = new LabFolder(folder.resolve(LabFolder.NAME));
            return new TemporaryLab(net, folder, LiveLab.on(lab, state));
        } catch (IOException e) {
            net.close();
            throw new UncheckedIOException(e);
        }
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
        return CtrlCHandler.interruptsThisThread(() -> progress.note(INTERRUPTED));
    }

    /**
     * Destroys the lab, even if the thread was interrupted. The daemons are killed: the data is not
     * needed, and in a graceful stop the last one would wait for the others.
     */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            live.lab().nodes().forEach(node -> live.signal(node, Signal.KILL));
            new DownAction(live, ProgressReporter.silent(), STOP_TIMEOUT).run();
            Files.deleteIfExists(folder);
        } catch (InterruptedException _) {
            interrupted = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            net.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
