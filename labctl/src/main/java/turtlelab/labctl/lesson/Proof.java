package turtlelab.labctl.lesson;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.join.base.Json;

/**
 * A verifier that walks through a lesson with the {@code labctl lesson} commands, running each step's solution.
 * @param labctl runs a command in a directory without a lab
 * @param shown receives what a learner would see
 * @param stage receives short progress messages
 */
public record Proof(
        Function<List<String>, Workbench.Ran> labctl,
        Consumer<String> shown,
        Consumer<String> stage) {
    private static final int GREEN = 0;
    private static final int RED = 7;

    /**
 * An exception that ends the verification at the first failure.
 */
    private static final class Disproved extends Exception {
        private static final long serialVersionUID = 1;

        Disproved(String what) {
            super(what);
        }
    }

    /**
 * The first defect of the lesson; empty if it passes.
 * @param named the arguments of {@code lesson start}
 */
    public Optional<String> flaw(Lesson lesson, List<String> named) {
        try {
            expect("it does not start", "start", named);
            for (int number = 1; number <= lesson.steps().size(); number++) {
                if (number > 1) {
                    expect("it does not advance", "next", List.of());
                }
                step(lesson.step(number).name());
            }
            expect("it cannot be reset", "reset", List.of());
            var _ = isRed("after a reset the first step");
            return Optional.empty();
        } catch (Disproved e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void step(String name) throws Disproved {
        if (!isRed("step '%s'".formatted(name))) {
            stage.accept(name + " is skipped: there is no etcd on the PATH");
            return;
        }
        expect("the solution of '%s' fails".formatted(name), "solve", List.of("--strict"));
        expect("'%s' is red after its solution".formatted(name), "check", List.of("--json"));
        stage.accept(name + " was red, and is green");
    }

    /**
 * Requires the check to fail; returns false for a recorded step.
 */
    private boolean isRed(String what) throws Disproved {
        var ran = labctl.apply(List.of("lesson", "check", "--json"));
        if (ran.exit() == GREEN && Json.read(ran.said()).path("recorded").asBoolean()) {
            return false;
        }
        if (ran.exit() != RED) {
            throw new Disproved(
                    ran.exit() == GREEN
                            ? what + " is green before anything was done"
                            : what + " cannot be checked:\n" + ran.said());
        }
        if (ran.said().contains(Tutor.GONE) || ran.said().contains(Tutor.NOT_READY)) {
            throw new Disproved(what + " has no lab");
        }
        return true;
    }

    private void expect(String otherwise, String verb, List<String> more) throws Disproved {
        var ran = labctl.apply(Stream.concat(Stream.of("lesson", verb), more.stream()).toList());
        if (!verb.equals("check") && !verb.equals("reset")) {
            ran.said().lines().forEach(shown);
        }
        if (ran.exit() != GREEN) {
            throw new Disproved(otherwise + ":\n" + ran.said());
        }
    }
}
