package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import turtlelab.classroom.lesson.check.CheckKeyword;

/** The groups of the page's controls that a step needs, judged by its own commands. */
public final class StepTools {
    /** A goal without commands must not give away which moves it takes. */
    private static final Set<String> RAFT_MOVES = Set.of("messages", "timeout", "process", "client");

    private static final Map<String, String> BY_COMMAND = Map.of(
            "process", "(start|stop|kill|restart|up)( .*)?",
            "fault", "(fault|pause|resume) .*",
            "members", "(add|replace|join|(etcd)?ctl .*(member (add|remove)|move-leader)).*",
            "client", "(etcd)?ctl (.* )?(put|get|del) .*",
            "messages", "time (deliver|drop).*",
            "timeout", "time timeout .*",
            "advance", "time next",
            "speed", "time (normal|0\\.0?1x|manual)",
            "graphs", ".*(disk-slow|defrag|compact).*");

    private StepTools() {}

    public static List<String> of(Lesson lesson, int number) {
        var step = lesson.step(number);
        var tools = new TreeSet<String>();
        for (var line : step.lines(LessonStep.Variant.SOLVE)) {
            var command = String.join(" ", argsOf(line));
            BY_COMMAND.forEach((tool, pattern) -> {
                if (command.matches(pattern)) {
                    tools.add(tool);
                }
            });
        }
        if (step.clauses().anyMatch(it -> it.get(CheckKeyword.METRIC).isPresent())) {
            tools.add("graphs");
        }
        if (lesson.uses("time")) {
            boolean hasMoves = !tools.isEmpty();
            tools.add("stage");
            if (hasMoves
                    && !step.repeatsMoves()
                    && LessonMarkdown.commands(step.text()).isEmpty()) {
                tools.addAll(RAFT_MOVES);
            }
            if (tools.contains("messages")) {
                tools.add("advance"); // it makes a leader send a dropped message again
            }
        } else if (LessonMarkdown.commands(step.text()).isEmpty()) {
            tools.addAll(List.of("process", "fault", "members", "client"));
        }
        return List.copyOf(tools);
    }

    private static List<String> argsOf(LessonLine line) {
        return switch (line) {
            case LessonLine.Run run -> run.args();
            case LessonLine.Background(var run) -> run.args();
            case LessonLine.Timed(var run) -> run.args();
            default -> List.of();
        };
    }
}
