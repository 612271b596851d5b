package turtlelab.classroom.incident.canary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.DetachedProcess;
import turtlelab.labctl.lab.ChildJvm;
import turtlelab.labctl.lab.FaultDaemonProcess;
import turtlelab.labctl.lab.LabFolder;

/**
 * A handle to the canary's process and directory. The directory is inside the fault daemon's, so it
 * is removed with the lab.
 */
public final class CanaryProcess {
    /** The entry point in labctl's jar that runs the {@link CanaryClient}. */
    public static final String MAIN_CLASS = "turtlelab.labctl.teach.canary.Canary";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final LabFolder folder;
    private final Path path;

    public CanaryProcess(LabFolder folder) {
        this.folder = folder;
        this.path = new FaultDaemonProcess(folder).path().resolve("canary");
    }

    /**
     * Starts the canary unless it is running, and waits until it is ready.
     *
     * @param shopDir the directory of its order log and cache
     */
    public void ensureRunning(Path shopDir, String firstNode, Duration lifetime) throws InterruptedException {
        if (isRunning()) {
            return;
        }
        try {
            Files.deleteIfExists(readyFile());
            Files.createDirectories(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var values = List.of(folder.path(), shopDir, firstNode, lifetime.toSeconds());
        var arguments = values.stream().map(String::valueOf).toList();
        canary().launch(List.of(), ChildJvm.command(MAIN_CLASS, arguments));
        if (!canary().awaitReady(START_TIMEOUT, () -> Files.exists(readyFile()))) {
            throw LabException.unavailable("the canary does not start: see " + log());
        }
    }

    /** Whether the canary runs. */
    public boolean isRunning() {
        return canary().isRunning();
    }

    /** Kills the canary and removes its directory. */
    public void stop() throws InterruptedException {
        canary().kill();
        FileTree.remove(path);
    }

    boolean directoryExists() {
        return Files.exists(path);
    }

    void signalReady() {
        AtomicFile.write(readyFile(), "");
    }

    private Path readyFile() {
        return path.resolve("awake");
    }

    private Path log() {
        return path.resolve("canary.log");
    }

    private DetachedProcess canary() {
        return new DetachedProcess(path, log());
    }
}
