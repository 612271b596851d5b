package turtlelab.labctl.cli.room;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.classroom.incident.run.IncidentEventSource;
import turtlelab.classroom.room.participant.RoomMembership;
import turtlelab.classroom.room.participant.SeatFolder;
import turtlelab.classroom.room.trainer.RoomFolder;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.DetachedProcess;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.ChildJvm;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.render.ErrorPrinter;

/**
 * The background process that keeps a participant's seat up to date. Its files are in {@code
 * .lab-room}, beside the lab's own folder, since a seat outlives {@code down}.
 */
public final class RoomAgent {

    private static final Set<String> HOOKED_COMMANDS = Set.of("up", "down", "lesson", "incident");

    private final LabFolder lab;
    private final Path path;

    RoomAgent(LabFolder lab) {
        this.lab = lab;
        path = lab.path().resolveSibling(lab.path().getFileName() + "-room");
    }

    /**
     * A hook that runs after a command. {@code down} must leave nothing running, so it stops the
     * agent; the next lab or lesson restarts it. A room error never fails the command.
     *
     * @param isTopLevel whether the user ran the command; a lesson's own {@code down} stops nothing
     */
    public static void afterCommand(String command, boolean isTopLevel, LabOptions options) {
        if (!HOOKED_COMMANDS.contains(command) || (command.equals("down") && !isTopLevel)) {
            return;
        }
        var err = options.session().streams().err();
        try {
            var agent = new RoomAgent(options.folder());
            if (Files.isDirectory(agent.path)) {
                agent.onCommand(command).ifPresent(err::println);
            }
        } catch (LabException | UncheckedIOException e) {
            ErrorPrinter.lines(e).forEach(line -> err.println("labctl: room: " + line));
        }
    }

    private Optional<String> onCommand(String command) {
        room().store().dropIfOld(InstantSource.system());
        if (command.equals("down")) {
            stop();
            return Optional.empty();
        }
        ensureRunning();
        if (command.equals("incident")) {
            dropAcceptedOffer();
        }
        return command.equals("lesson") ? seat().membership().map(this::reminder) : Optional.empty();
    }

    /** A lesson drops the trainer's notice itself when it starts. */
    private void dropAcceptedOffer() {
        var store = new ProgressStore(lab);
        var open =
                new IncidentEventSource(lab).current().filter(it -> it.ended().isEmpty());
        if (open.isPresent() && store.notice().orElse("").matches("(?s).*`labctl incident start [^`]*`")) {
            store.dropNotice();
        }
    }

    private String reminder(RoomMembership membership) {
        return seat().unreachableSince().map(SharingNotices::unreachable).orElse(SharingNotices.reminder(membership));
    }

    RoomFolder room() {
        return new RoomFolder(path);
    }

    SeatFolder seat() {
        return new SeatFolder(path.resolve("seat"));
    }

    /** Starts the process if there is a seat and it is not running. */
    void ensureRunning() {
        var membership = seat().membership();
        if (membership.isEmpty()) {
            return;
        }
        if (Instant.now().isAfter(membership.get().ends())) {
            removeSeat();
            return;
        }
        var args = new ArrayList<>(List.of("room", RoomAttendCommand.NAME));
        args.add("--lab=" + lab.path().getParent());
        lab.seat().ifPresent(it -> args.add("--seat=" + it));
        process().launch(List.of(), ChildJvm.labctl(args));
    }

    boolean isRunning() {
        return process().isRunning();
    }

    /** Kills the process, unless it is the current one, which is about to exit. */
    void stop() {
        try {
            process().kill();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the process, and deletes the seat's files. */
    void removeSeat() {
        stop();
        FileTree.remove(seat().path());
        removeIfEmpty();
    }

    /** Removes the folder, if neither a seat nor a room has something in it. */
    void removeIfEmpty() {
        new LabFolder(path).removeIfEmpty();
    }

    private DetachedProcess process() {
        return new DetachedProcess(seat().path(), seat().path().resolve("messenger.log"));
    }
}
