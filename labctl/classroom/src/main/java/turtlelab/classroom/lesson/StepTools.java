package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import turtlelab.classroom.command.CommandTrait;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.lesson.check.CheckKeyword;

/** The groups of the page's controls that a step needs, judged by its own commands. */
public final class StepTools {
    /** A goal without commands must not give away which moves it takes. */
    private static final Set<String> RAFT_MOVES = Set.of("messages", "timeout", "process", "client");

    /** With this group the page covers its picture of the cluster until the step is done. */
    private static final String DIAGNOSIS = "diagnosis";

    private StepTools() {}

    public static List<String> of(Lesson lesson, int number) {
        var step = lesson.step(number);
        if (lesson.hidesCauses()) {
            // The buttons would repair in one click, and the picture would answer the step's question.
            return step.question().isPresent() ? List.of(DIAGNOSIS) : List.of();
        }
        var tools = new TreeSet<String>();
        for (var line : step.lines(LessonStep.Variant.SOLVE)) {
            var command = ParsedCommand.ofRecorded(argsOf(line));
            toolOf(command).ifPresent(tools::add);
            if (command.has(CommandTrait.SHOWS_IN_GRAPHS) || command.operands().contains("disk-slow")) {
                tools.add("graphs");
            }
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

    private static Optional<String> toolOf(ParsedCommand command) {
        return switch (command.effect()) {
            case CHANGES_PROCESSES -> Optional.of("process");
            case CHANGES_FAULTS -> Optional.of("fault");
            case CHANGES_MEMBERS -> Optional.of("members");
            case READS_KEYS, WRITES_KEYS -> Optional.of("client");
            case MOVES_TIME ->
                Optional.of(
                        switch (command.operands().getFirst()) {
                            case "deliver", "drop" -> "messages";
                            case "timeout" -> "timeout";
                            case "next" -> "advance";
                            default -> "speed";
                        });
            case NONE, META, OBSERVES, QUERIES, ADMINISTERS, CHANGES_SETUP, RUNS_WORKLOAD -> Optional.empty();
        };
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
