package turtlelab.labctl.lesson;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.common.base.Json;

/**
 * A verifier that walks through a lesson with the {@code labctl lesson} commands, running each
 * step's solution.
 *
 * @param labctl runs a command in a directory without a lab
 * @param output receives what a learner would see
 * @param stage receives short progress messages
 */
public record LessonVerifier(
        Function<List<String>, LessonHost.CommandResult> labctl,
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
            for (int number = 1; number <= lesson.steps().size(); number++) {
                if (number > 1) {
                    expect("it does not advance", "next", List.of());
                }
                step(lesson.step(number).name());
            }
            expect("it cannot be reset", "reset", List.of());
            var _ = isRed("after a reset the first step");
            return Optional.empty();
        } catch (DefectException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void step(String name) throws DefectException {
        if (!isRed("step '%s'".formatted(name))) {
            stage.accept(name + " is skipped: there is no etcd on the PATH");
            return;
        }
        expect("the solution of '%s' fails".formatted(name), "solve", List.of("--strict"));
        expect("'%s' is red after its solution".formatted(name), "check", List.of("--json"));
        stage.accept(name + " was red, and is green");
    }

    /** Requires the check to fail; returns false for a recorded step. */
    private boolean isRed(String what) throws DefectException {
        var result = labctl.apply(List.of("lesson", "check", "--json"));
        if (result.exit() == GREEN && Json.read(result.output()).path("recorded").asBoolean()) {
            return false;
        }
        if (result.exit() != RED) {
            throw new DefectException(
                    result.exit() == GREEN
                            ? what + " is green before anything was done"
                            : what + " cannot be checked:\n" + result.output());
        }
        if (result.output().contains(LessonChecker.GONE)
                || result.output().contains(LessonChecker.NOT_READY)) {
            throw new DefectException(what + " has no lab");
        }
        return true;
    }

    private void expect(String error, String subcommand, List<String> more) throws DefectException {
        var result =
                labctl.apply(
                        Stream.concat(Stream.of("lesson", subcommand), more.stream()).toList());
        if (!subcommand.equals("check") && !subcommand.equals("reset")) {
            result.output().lines().forEach(output);
        }
        if (result.exit() != GREEN) {
            throw new DefectException(error + ":\n" + result.output());
        }
    }
}
