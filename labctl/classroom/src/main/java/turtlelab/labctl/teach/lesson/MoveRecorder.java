package turtlelab.labctl.teach.lesson;

import java.util.ArrayList;
import java.util.List;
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
        if (NODE_COMMANDS.contains(args.getFirst()) && !args.contains("list")) {
            time.recordMove(Move.Kind.COMMAND, args);
        } else if (args.getFirst().matches("ctl|etcdctl") && args.stream().anyMatch(it -> it.matches("get|put|del"))) {
            var words = new ArrayList<>(args);
            words.set(0, "ctl");
            if (!defaultEndpoints.isEmpty() && args.stream().noneMatch(it -> it.startsWith("--endpoints"))) {
                words.add(1, "--endpoints=" + defaultEndpoints);
            }
            time.recordMove(Move.Kind.REQUEST, words);
        }
    }
}
