package turtlelab.classroom.seat;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.action.SeatOverview;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.console.CommandBox;
import turtlelab.classroom.console.TypedCommandRunner;
import turtlelab.classroom.journal.ConsoleLog;
import turtlelab.classroom.page.ViewBackend;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.participant.SeatClient;
import turtlelab.classroom.view.ViewSession;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;

/**
 * One participant's seat: a folder with a lab, and its view while a page is open. It reports to the
 * room like any participant.
 */
final class HostedSeat {

    /** The stored tokens of a seat, which only the trainer's account can read. */
    record Secrets(String participant, String trainer) {}

    private final LabWorkspace workspace;
    private final Secrets secrets;
    private final SeatClient room;
    private final ConsoleLog log = CommandBox.createLog();
    private final SeatGate gate;
    private final CommandBox box;
    private final Clock time;
    private Optional<ViewSession> view = Optional.empty();
    private Optional<ViewBackend> backend = Optional.empty();
    private long lastSeen;
    private boolean isReleased;
    private boolean isClosed;
    private boolean isRemoved;

    HostedSeat(LabWorkspace workspace, Secrets secrets, SeatClient room, StartQueue queue) {
        this.workspace = workspace;
        this.secrets = secrets;
        this.room = room;
        time = workspace.session().context().time();
        gate = new SeatGate(
                workspace.session().folder(),
                queue,
                log,
                help -> raiseHand(room, help, workspace),
                () -> fetchOverview(room));
        box = new CommandBox(workspace, gate, log);
        lastSeen = time.nanos();
    }

    /** A seat works without its room, and with that of an earlier release. */
    private static SeatOverview fetchOverview(SeatClient room) {
        try {
            return room.fetchOverview();
        } catch (IOException | WebException _) {
            return SeatOverview.NONE;
        }
    }

    private static void raiseHand(SeatClient room, SeatMessage.Help help, LabWorkspace workspace) {
        try {
            room.sendWithRetry(help, workspace.session().context().time());
        } catch (IOException | WebException e) {
            throw new LabException(LabException.Kind.UNAVAILABLE, "the room does not take that: " + e.getMessage(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    LabWorkspace workspace() {
        return workspace;
    }

    Secrets secrets() {
        return secrets;
    }

    SeatClient room() {
        return room;
    }

    boolean hasToken(String token) {
        return Stream.of(secrets.participant(), secrets.trainer())
                .anyMatch(it -> MessageDigest.isEqual(it.getBytes(UTF_8), token.getBytes(UTF_8)));
    }

    /** The refusal of a token that belongs to no seat. */
    static WebException refuseToken() {
        return new WebException(401, "You have no seat here. Open the link of the class to get one.");
    }

    /** The view, after waking the seat. */
    synchronized ViewBackend open() {
        if (isRemoved) {
            throw refuseToken();
        }
        if (isClosed) {
            throw new WebException(503, "The room is closing.");
        }
        lastSeen = time.nanos();
        if (backend.isEmpty()) {
            var session =
                    new ViewSession(workspace, Optional.empty(), Optional.of(new TypedCommandRunner(workspace, gate)));
            session.begin();
            view = Optional.of(session);
            backend = Optional.of(session.toBackend(box).inSeat(gate.overview()));
            isReleased = false;
            var commands = new SeatLab(workspace).takeResumeCommands();
            if (!commands.isEmpty()) {
                log.add("output", "Your lab was released while you were away, and is set up again.");
                box.runInOrder(commands);
            }
        }
        return backend.orElseThrow();
    }

    /** Stops observing a lab that nobody looks at, and later releases it. */
    synchronized void sweep(Duration idleAfter) throws InterruptedException {
        var lab = new SeatLab(workspace);
        long bytes =
                isReleased ? 0 : SeatGate.measure(workspace.session().folder().toFile());
        var state = new SeatPolicy.SeatState(time.since(lastSeen), isReleased, lab.hasOpenIncident(), bytes);
        for (var action : SeatPolicy.decide(state, idleAfter)) {
            switch (action) {
                case CLOSE_VIEW -> closeView();
                case RELEASE_LAB -> {
                    box.close();
                    lab.release(false);
                    isReleased = true;
                }
                case DELETE_LAB -> {
                    box.close();
                    log.add(
                            "failure",
                            "Your seat has used too much disk space, so its lab is deleted with all its keys.");
                    lab.release(true);
                }
            }
        }
    }

    private void closeView() {
        view.ifPresent(ViewSession::close);
        view = Optional.empty();
        backend = Optional.empty();
    }

    /** Ends all its processes, and keeps its progress. */
    synchronized void close() throws InterruptedException {
        stop();
        new SeatLab(workspace).release(true);
    }

    /** Deletes the seat. If its lab does not end, the folder stays for the next start. */
    synchronized void remove() throws InterruptedException {
        isRemoved = true;
        stop();
        new SeatLab(workspace).destroy();
        FileTree.remove(workspace.session().folder());
    }

    private void stop() {
        isClosed = true;
        box.close();
        closeView();
    }
}
