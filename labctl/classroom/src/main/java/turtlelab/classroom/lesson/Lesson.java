package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.Clauses;
import turtlelab.classroom.lesson.check.ValueCapture;
import turtlelab.common.labcontrol.CrashDetection;

/**
 * A lesson, as loaded from its directory.
 *
 * @param name the directory name without the number
 * @param track the group that it is listed in; may be empty
 * @param after the prerequisite lesson
 * @param captures values captured from the cluster or from command output, by placeholder name
 * @param hidesCauses whether the faults of its setup are hidden, and labctl gives no diagnosis
 * @param isIncident whether it is the setup, the symptoms and the repair of an incident
 */
public record Lesson(
        String name,
        String title,
        String track,
        Set<LessonRequirement> needs,
        String goal,
        int minutes,
        Optional<String> after,
        LessonSetup lessonSetup,
        Map<String, ValueCapture> captures,
        List<LessonStep> steps,
        String why,
        CrashDetection crashDetection,
        boolean hidesCauses,
        boolean isIncident) {

    /** The step of this number, from 1. */
    public LessonStep step(int number) {
        return steps.get(number - 1);
    }

    /** The lab setup for this step: its own, or the latest one before it. */
    public LessonSetup startOf(int number) {
        return steps.subList(0, number).reversed().stream()
                .flatMap(step -> step.start().stream())
                .findFirst()
                .orElse(lessonSetup);
    }

    /**
     * The step from which solutions are replayed to reach this one: the last with a lab of its own,
     * unless earlier steps may have left captured values or files.
     */
    public int firstToReplay(int number) {
        boolean leavesFiles = steps.stream()
                .flatMap(LessonStep::lines)
                .anyMatch(it -> it instanceof LessonLine.Run run
                        && String.join(" ", run.args()).contains("{scratch}"));
        int first = captures.isEmpty() && !leavesFiles ? number : 1;
        while (first > 1 && (step(first).start().isEmpty() || step(first).repeatsMoves())) {
            first--;
        }
        return first;
    }

    /** The setups of all its labs. */
    public Stream<LessonSetup> setups() {
        return Stream.concat(Stream.of(lessonSetup), steps.stream().flatMap(it -> it.start().stream()));
    }

    /** All that it checks, waits for or captures. */
    public Stream<Clauses> clauses() {
        var captured = captures.values().stream().flatMap(ValueCapture::clauses);
        var awaited = setups().flatMap(it -> it.then().stream()).flatMap(LessonLine::clauses);
        return Stream.concat(steps.stream().flatMap(LessonStep::clauses), Stream.concat(captured, awaited));
    }

    /** The distinct values that its clauses have for this keyword. */
    public List<String> values(CheckKeyword keyword) {
        return clauses().flatMap(it -> it.get(keyword).stream()).distinct().toList();
    }

    public boolean checks(CheckKeyword keyword) {
        return !values(keyword).isEmpty();
    }

    /** Whether a setup or solution uses this labctl command. */
    public boolean uses(String command) {
        return Stream.concat(
                        setups().flatMap(it -> it.then().stream()),
                        steps.stream().flatMap(LessonStep::lines))
                .anyMatch(line ->
                        line instanceof LessonLine.Run run && run.command().equals(command));
    }

    /** Whether it grades requests, which the nodes then have to log. */
    public boolean gradesRequests() {
        return checks(CheckKeyword.REQUEST) || values(CheckKeyword.VIOLATED).contains("linearizability");
    }
}
