package turtlelab.classroom.lesson.run;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.LessonStep.Variant;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.common.base.Json;

/**
 * A verifier that walks through a lesson with the {@code labctl lesson} commands, first with each
 * step's near miss and solution, then with its wrong attempt and its alternative.
 *
 * @param labctl runs a command in a directory without a lab
 * @param output receives what a participant would see
 * @param stage receives short progress messages
 */
public record LessonTester(
        Function<List<String>, ExerciseEnvironment.CommandResult> labctl,
        Consumer<String> output,
        Consumer<String> stage) {
    private static final int GREEN = 0;
    private static final int RED = 7;

    /** An exception that ends the verification at the first failure. */
    private static final class DefectException extends Exception {
        private static final long serialVersionUID = 1;

        DefectException(String what) {
            super(what);
        }
    }

    /**
     * The first defect of the lesson; empty if it passes.
     *
     * @param startArgs the arguments of {@code lesson start}
     */
    public Optional<String> findDefect(Lesson lesson, List<String> startArgs) {
        try {
            expect("it does not start", "start", startArgs);
            solveSteps(lesson);
            expect("it cannot be reset", "reset", List.of());
            var _ = isRed("after a reset the first step");
            if (lesson.steps().stream().anyMatch(it -> has(it, Variant.WRONG) || has(it, Variant.ALTERNATIVE))) {
                for (int number = 1; number <= lesson.steps().size(); number++) {
                    advanceTo(number);
                    tryVariants(lesson, number);
                }
            }
            return Optional.empty();
        } catch (DefectException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void solveSteps(Lesson lesson) throws DefectException {
        for (int number = 1; number <= lesson.steps().size(); number++) {
            advanceTo(number);
            var name = lesson.step(number).name();
            if (isRed("step '%s'".formatted(name))) {
                if (has(lesson.step(number), Variant.NEAR_MISS)) {
                    var _ = requireRejection(name, Variant.NEAR_MISS);
                    retry(name);
                }
                solve(name, Variant.SOLVE);
            } else {
                stage.accept(name + " is skipped: this machine lacks its etcd or its needs");
            }
        }
    }

    private void advanceTo(int number) throws DefectException {
        if (number > 1) {
            expect("it does not advance", "next", List.of());
        }
    }

    private void tryVariants(Lesson lesson, int number) throws DefectException {
        var step = lesson.step(number);
        if (!isRed("step '%s'".formatted(step.name()))) {
            return;
        }
        if (has(step, Variant.WRONG)) {
            boolean isDeadEnd = requireRejection(step.name(), Variant.WRONG);
            // In a challenge any move may spoil the goal.
            if (isDeadEnd || lesson.startOf(number).ruleOff().isPresent()) {
                retry(step.name());
            } else if (has(step, Variant.UNDO)) {
                run(step.name(), Variant.UNDO);
                var _ = isRed("after its undo, step '%s'".formatted(step.name()));
            }
        }
        solve(step.name(), has(step, Variant.ALTERNATIVE) ? Variant.ALTERNATIVE : Variant.SOLVE);
    }

    /** Plays an attempt that must not pass, and returns whether it has led to a dead end. */
    private boolean requireRejection(String name, Variant variant) throws DefectException {
        var what = variant == Variant.WRONG ? "wrong attempt" : "near miss";
        run(name, variant);
        var result = check();
        if (result.exit() != RED) {
            throw new DefectException("'%s' accepts its %s".formatted(name, what));
        }
        var feedback = Json.read(result.output());
        stage.accept("%s rejects its %s: %s"
                .formatted(name, what, feedback.at("/unmet/0").asText()));
        return feedback.path("deadEnd").asBoolean();
    }

    private void retry(String name) throws DefectException {
        expect("the step cannot be retried", "retry", List.of());
        var _ = isRed("after a retry, step '%s'".formatted(name));
    }

    private static boolean has(LessonStep step, Variant variant) {
        return !step.lines(variant).isEmpty();
    }

    private void solve(String name, Variant variant) throws DefectException {
        var what = variant == Variant.SOLVE ? "solution" : variant.toString();
        run(name, variant);
        expect("'%s' is red after its %s".formatted(name, what), "check", List.of("--json"));
        stage.accept(name + " accepts its " + what);
    }

    private void run(String name, Variant variant) throws DefectException {
        expect("'%s' of '%s' fails".formatted(variant, name), "solve", List.of("--strict", "--variant=" + variant));
    }

    private ExerciseEnvironment.CommandResult check() {
        return labctl.apply(List.of("lesson", "check", "--json"));
    }

    /** Requires the check to fail; returns false for a recorded step. */
    private boolean isRed(String what) throws DefectException {
        var result = check();
        var effect = Json.read(result.output()).path("result").asText();
        if (!effect.isEmpty() && !effect.startsWith(MoveRepeater.STOPPED) && result.exit() == RED) {
            throw new DefectException("the rule does not stop the solution: " + effect);
        }
        if (result.exit() == GREEN
                && Json.read(result.output()).path("recorded").asBoolean()) {
            return false;
        }
        if (result.exit() != RED) {
            throw new DefectException(
                    result.exit() == GREEN
                            ? what + " is green before anything was done"
                            : what + " cannot be checked:\n" + result.output());
        }
        if (result.output().contains(StepVerdict.LAB_GONE.firstUnmet())
                || result.output().contains(StepVerdict.NOT_READY.firstUnmet())) {
            throw new DefectException(what + " has no lab");
        }
        return true;
    }

    private void expect(String error, String subcommand, List<String> more) throws DefectException {
        var result = labctl.apply(
                Stream.concat(Stream.of("lesson", subcommand), more.stream()).toList());
        if (!subcommand.matches("check|reset|retry")) {
            result.output().lines().forEach(output);
        }
        if (result.exit() != GREEN) {
            throw new DefectException(error + ":\n" + result.output());
        }
    }
}
