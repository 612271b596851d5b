package turtlelab.labctl.teach.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.slowmotion.Move;
import turtlelab.labctl.slowmotion.TimeController;

/** A recorder of a paused lesson's moves that are commands; {@code labctl time} records its own. */
record MoveRecorder(LiveLab lab) {
    private static final Set<String> NODE_COMMANDS =
            Set.of("kill", "start", "stop", "restart", "pause", "resume", "fault");

    /** Notes a command that is about to run, if it can change the cluster. */
    void record(List<String> args, String defaultEndpoints) throws InterruptedException {
        var time = new TimeController(lab);
        var kind = kindOf(args);
        if (kind.equals(Optional.of(Move.Kind.COMMAND))) {
            time.recordMove(Move.Kind.COMMAND, args);
        } else if (kind.isPresent()) {
            var words = new ArrayList<>(args);
            words.set(0, "ctl");
            if (!defaultEndpoints.isEmpty() && args.stream().noneMatch(it -> it.startsWith("--endpoints"))) {
                words.add(1, "--endpoints=" + defaultEndpoints);
            }
            time.recordMove(Move.Kind.REQUEST, words);
        }
    }

    /** The kind of move that this command is; empty if it changes nothing. */
    static Optional<Move.Kind> kindOf(List<String> args) {
        if (NODE_COMMANDS.contains(args.getFirst()) && !args.contains("list")) {
            return Optional.of(Move.Kind.COMMAND);
        }
        boolean isRequest =
                args.getFirst().matches("ctl|etcdctl") && args.stream().anyMatch(it -> it.matches("get|put|del"));
        return isRequest ? Optional.of(Move.Kind.REQUEST) : Optional.empty();
    }
}
