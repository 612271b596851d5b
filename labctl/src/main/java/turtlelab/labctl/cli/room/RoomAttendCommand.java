package turtlelab.labctl.cli.room;

import java.time.InstantSource;
import picocli.CommandLine.Command;
import turtlelab.classroom.room.learner.Attendance;

/** {@code labctl room attend}: what the {@link Messenger} runs. */
@Command(
        name = RoomAttendCommand.NAME,
        hidden = true,
        header = "Keep the seat up to date; `room join` runs this in the background.",
        footer = {"%nExample:", "  labctl room attend"})
final class RoomAttendCommand extends RoomVerb {
    static final String NAME = "attend";

    @Override
    void run() throws InterruptedException {
        var seat = messenger().seat();
        var membership = seat.membership().orElseThrow(RoomHelpCommand::inNoRoom);
        var learner = new LessonLearner(options);
        var end =
                new Attendance(seat, learner, time(), InstantSource.system())
                        .attend(membership, membership.line());
        if (end.isPresent()) {
            learner.tell("You share nothing any more: " + end.get() + ".");
            messenger().forget();
        }
    }
}
