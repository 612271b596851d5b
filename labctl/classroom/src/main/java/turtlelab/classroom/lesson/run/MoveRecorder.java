package turtlelab.classroom.lesson.run;

import java.util.ArrayList;
import java.util.List;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.classroom.slowmotion.TimeController;
import turtlelab.labctl.lab.LiveLab;

/** A recorder of a paused lesson's moves that are commands; {@code labctl time} records its own. */
record MoveRecorder(LiveLab lab) {
    /** Notes a command that is about to run with this standard input, if it is a move. */
    void record(List<String> args, String input, String defaultEndpoints) throws InterruptedException {
        var command = ParsedCommand.ofRecorded(args);
        var kind = Move.kindOf(command);
        if (kind.isEmpty()) {
            return;
        }
        var words = new ArrayList<>(args);
        if (command.isEtcdctl() && command.needsLab()) {
            words.set(0, "ctl");
            if (!defaultEndpoints.isEmpty() && command.flag("endpoints").isEmpty()) {
                words.add(1, "--endpoints=" + defaultEndpoints);
            }
        }
        new TimeController(lab).recordMove(kind.get(), words, input);
    }
}
