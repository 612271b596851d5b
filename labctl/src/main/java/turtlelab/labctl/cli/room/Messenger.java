package turtlelab.labctl.cli.room;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.classroom.room.learner.Membership;
import turtlelab.classroom.room.learner.SeatFolder;
import turtlelab.classroom.room.teacher.RoomFolder;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.Tree;
import turtlelab.drivers.local.Detached;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.cli.open.Complaint;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.background.OwnJava;

/**
 * The background process that keeps a learner's seat up to date. Its files are in {@code .lab-room}, beside the lab's own folder, since a seat outlives {@code down}.
 */
public final class Messenger {
    private static final String MAIN = "turtlelab.labctl.cli.Labctl";
    private static final Duration TO_END = Duration.ofSeconds(10);
    private static final Set<String> HEEDED = Set.of("up", "down", "lesson");

    private final LabFolder lab;
    private final Path path;

    Messenger(LabFolder lab) {
        this.lab = lab;
        path = lab.path().resolveSibling(lab.path().getFileName() + "-room");
    }

    /**
 * A hook that runs after a command. {@code down} must leave nothing running, so it stops the agent; the next lab or lesson restarts it. A room error never fails the command.
 * @param isTyped whether the user ran the command; a lesson's own {@code down} stops nothing
 */
    public static void after(String verb, boolean isTyped, LabOptions options) {
        if (!HEEDED.contains(verb) || (verb.equals("down") && !isTyped)) {
            return;
        }
        var err = options.session().streams().err();
        try {
            var messenger = new Messenger(options.folder());
            if (Files.isDirectory(messenger.path)) {
                messenger.follow(verb).ifPresent(err::println);
            }
        } catch (LabFailure | UncheckedIOException e) {
            Complaint.about(e).forEach(line -> err.println("labctl: room: " + line));
        }
    }

    private Optional<String> follow(String verb) {
        room().store().dropIfOld(InstantSource.system());
        if (verb.equals("down")) {
            end();
            return Optional.empty();
        }
        wake();
        return seat().membership().filter(_ -> verb.equals("lesson")).map(this::reminder);
    }

    private String reminder(Membership membership) {
        return seat().silentSince().map(Sharing::silence).orElse(Sharing.reminder(membership));
    }

    RoomFolder room() {
        return new RoomFolder(path);
    }

    SeatFolder seat() {
        return new SeatFolder(path.resolve("seat"));
    }

    /**
 * Starts the process if there is a seat and it is not running.
 */
    void wake() {
        var membership = seat().membership();
        if (membership.isEmpty()) {
            return;
        }
        if (Instant.now().isAfter(membership.get().ends())) {
            forget();
            return;
        }
        var words = new ArrayList<>(List.of("room", RoomAttendCommand.NAME));
        words.add("--lab=" + lab.path().getParent());
        lab.seat().ifPresent(it -> words.add("--seat=" + it));
        process().launch(List.of(), OwnJava.running(MAIN, words));
    }

    boolean isRunning() {
        return process().process().isPresent();
    }

    /**
 * Kills the process, unless it is the current one, which is about to exit.
 */
    void end() {
        process()
                .process()
                .flatMap(it -> ProcessHandle.of(it.pid()))
                .filter(it -> !it.equals(ProcessHandle.current()))
                .ifPresent(this::kill);
    }

    private void kill(ProcessHandle running) {
        running.destroyForcibly();
        try {
            Deadline.in(TO_END, Clock.SYSTEM).await(Duration.ofMillis(10), () -> !isRunning());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
 * Stops the process, and deletes the seat's files.
 */
    void forget() {
        end();
        Tree.remove(seat().path());
        tidy();
    }

    /** Removes the folder, if neither a seat nor a room has something in it. */
    void tidy() {
        new LabFolder(path).removeIfEmpty();
    }

    private Detached process() {
        return new Detached(seat().path(), seat().path().resolve("messenger.log"));
    }
}
