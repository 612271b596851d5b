package turtlelab.classroom.lesson;

import java.util.LinkedHashMap;
import java.util.List;

/**
 * What a participant has done in one step, over all attempts.
 *
 * @param prediction the number of the predicted answer; 0 for none
 * @param firstAnswer how the first answer to the step's graded question was judged
 * @param solved whether labctl was asked to solve the step
 */
public record StepResult(
        String lesson, int step, boolean done, int prediction, Grade firstAnswer, int hints, boolean solved) {
    /** The judgement of an answer. */
    public enum Grade {
        NONE,
        RIGHT,
        WRONG
    }

    /** The result of the current step, as far as the progress has it. */
    public static StepResult of(LessonProgress progress) {
        var here = progress.here();
        return new StepResult(
                progress.lesson(), progress.step(), here.met(), here.chosen(), Grade.NONE, here.hints(), false);
    }

    public StepResult answered(boolean isRight) {
        return new StepResult(lesson, step, done, prediction, isRight ? Grade.RIGHT : Grade.WRONG, hints, solved);
    }

    public StepResult solvedByLabctl() {
        return new StepResult(lesson, step, done, prediction, firstAnswer, hints, true);
    }

    /** Returns the latest results, one for each step. A later attempt adds to an earlier one, and erases nothing. */
    public static List<StepResult> merge(List<StepResult> earlier, List<StepResult> later, int limit) {
        var byStep = new LinkedHashMap<List<?>, StepResult>();
        for (var results : List.of(earlier, later)) {
            for (var result : results) {
                var key = List.of(result.lesson, result.step);
                var known = byStep.get(key);
                byStep.putLast(key, known == null ? result : known.with(result));
            }
        }
        return byStep.values().stream().skip(Math.max(0, byStep.size() - limit)).toList();
    }

    /** A prediction can be changed until the step is done, which reveals the right one. */
    private StepResult with(StepResult later) {
        return new StepResult(
                lesson,
                step,
                done || later.done,
                done || later.prediction == 0 ? prediction : later.prediction,
                firstAnswer == Grade.NONE ? later.firstAnswer : firstAnswer,
                Math.max(hints, later.hints),
                solved || later.solved);
    }
}
