package turtlelab.labctl.cli.room;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.incident.run.IncidentEventSource;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.room.message.SeatDetails;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.participant.RoomParticipant;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.labctl.lab.LabctlVersion;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.render.ExitCodes;

/** An adapter that exposes this lab's lesson and incident to a room. */
final class LessonParticipant implements RoomParticipant {
    private static final int MAX_NOTICES = 3;

    private final LabWorkspace workspace;
    private final ProgressStore store;

    LessonParticipant(LabWorkspace workspace) {
        this.workspace = workspace;
        store = new ProgressStore(workspace.folder());
    }

    @Override
    public SeatMessage.At progress() {
        var version = LabctlVersion.get();
        // An incident that has replaced the lesson's lab ends the work on that lesson.
        var progress = store.progress();
        if (ProgressStore.isReplacedByIncident(workspace.folder())) {
            progress = Optional.empty();
        }
        return progress.map(it -> progress(it, version))
                .orElse(SeatMessage.At.nothing(version))
                .with(details(progress));
    }

    /** The lab's {@code LAB_SEAT}; 0 for none. */
    int labSeat() {
        return workspace.folder().seat().map(Seat::number).orElse(0);
    }

    private SeatDetails details(Optional<LessonProgress> progress) {
        return new SeatDetails(
                labSeat(),
                progress.filter(it -> !it.met())
                        .flatMap(_ -> store.failingCheck())
                        .orElse(""),
                progress.map(it -> it.here().chosen()).orElse(0),
                store.finished(),
                new IncidentEventSource(workspace.folder())
                        .current().map(LessonParticipant::result).stream().toList(),
                "",
                progress.isPresent() && store.isAtDeadEnd(),
                store.results());
    }

    private static SeatDetails.IncidentResult result(LabEvent.Incident it) {
        long ended = it.ended().orElse(Instant.now().toEpochMilli());
        int minutes = (int) Duration.ofMillis(ended - it.began()).toMinutes();
        return new SeatDetails.IncidentResult(it.began(), it.name(), it.state(), it.points(), minutes);
    }

    private static SeatMessage.At progress(LessonProgress it, String version) {
        long seconds = (Instant.now().toEpochMilli() - it.lastMet()) / 1000;
        return new SeatMessage.At(
                it.lesson(),
                it.step(),
                it.met(),
                it.attempts(),
                it.hints(),
                Math.clamp(seconds, 0, Integer.MAX_VALUE),
                version);
    }

    /** Appends the message to the latest unread ones. */
    @Override
    public synchronized void show(String line) {
        var lines = new ArrayList<String>();
        store.notice().ifPresent(it -> lines.addAll(List.of(it.split(ProgressStore.NOTICE_SEPARATOR, -1))));
        lines.remove(line);
        lines.add(line);
        var latest = lines.subList(Math.max(0, lines.size() - MAX_NOTICES), lines.size());
        store.setNotice(String.join(ProgressStore.NOTICE_SEPARATOR, latest));
    }

    @Override
    public synchronized void replaceOffer(String line) {
        store.replaceOffer(line);
    }

    @Override
    public boolean reset(boolean onlyStep) {
        var home = workspace.folder().path().resolveSibling("");
        var args = List.of("lesson", onlyStep ? "retry" : "reset", "--lab", home.toString());
        return workspace.interpreter().call(workspace.session().in(home), args) == ExitCodes.OK;
    }
}
