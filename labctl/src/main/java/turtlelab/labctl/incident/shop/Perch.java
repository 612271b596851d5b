package turtlelab.labctl.incident.shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.Tree;
import turtlelab.drivers.local.Detached;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.text.WholeFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.Lodge;
import turtlelab.labctl.lab.background.OwnJava;

/**
 * A handle to the canary's process and directory. The directory is inside the fault daemon's, so it is removed with the lab.
 */
public final class Perch {
    private static final Duration WAKING = Duration.ofSeconds(60);
    private static final Duration ENDING = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final LabFolder folder;
    private final Path path;

    public Perch(LabFolder folder) {
        this.folder = folder;
        this.path = new Lodge(folder).path().resolve("canary");
    }

    /**
 * Starts the canary unless it is running, and waits until it is ready.
 * @param books the directory of its order log and cache
 */
    public void summon(Path books, String firstNode, Duration life) throws InterruptedException {
        if (isTaken()) {
            return;
        }
        try {
            Files.deleteIfExists(awake());
            Files.createDirectories(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var words = List.of(folder.path(), books, firstNode, life.toSeconds());
        var arguments = words.stream().map(String::valueOf).toList();
        canary().launch(List.of(), OwnJava.running(Canary.class.getName(), arguments));
        if (!Deadline.in(WAKING, Clock.SYSTEM).await(PAUSE, () -> Files.exists(awake()))) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE, "the canary does not start: see " + log());
        }
    }

    /** Whether the canary runs. */
    public boolean isTaken() {
        return canary().process().isPresent();
    }

    /**
 * Kills the canary and removes its directory.
 */
    public void dismiss() throws InterruptedException {
        canary().process()
                .flatMap(it -> ProcessHandle.of(it.pid()))
                .ifPresent(ProcessHandle::destroyForcibly);
        var _ = Deadline.in(ENDING, Clock.SYSTEM).await(PAUSE, () -> !isTaken());
        Tree.remove(path);
    }

    boolean stands() {
        return Files.exists(path);
    }

    void announce() {
        WholeFile.write(awake(), "");
    }

    private Path awake() {
        return path.resolve("awake");
    }

    private Path log() {
        return path.resolve("canary.log");
    }

    private Detached canary() {
        return new Detached(path, log());
    }
}
