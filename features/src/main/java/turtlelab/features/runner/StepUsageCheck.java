package turtlelab.features.runner;

import io.cucumber.plugin.event.PickleStepTestStep;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.InvalidFaultException;

/** The mistakes in the use of a library step that show without running it. */
final class StepUsageCheck {
    private static final Pattern PROVIDES_LAB = Pattern.compile("a healthy .*|a (lab|cluster) that .*");
    private static final Pattern NEEDS_NO_LAB = Pattern.compile("\\{duration} pass.*|I wait .*");

    private boolean hasLab;

    /** Notes a step that is not defined, and may be meant to provide the lab. */
    void assumeLab() {
        hasLab = true;
    }

    /** Takes the steps of one scenario in order. */
    Optional<String> problem(PickleStepTestStep step) {
        var pattern = step.getPattern();
        if (!StepCatalog.isOurs(step.getCodeLocation())) {
            return Optional.empty();
        }
        boolean lacksLab = !hasLab && !PROVIDES_LAB.matcher(pattern).matches();
        if (!NEEDS_NO_LAB.matcher(pattern).matches()) {
            hasLab = true; // one report is enough
            if (lacksLab) {
                return Optional.of("this scenario has no lab: begin it with `Given a healthy lab`");
            }
        }
        if (pattern.endsWith(":") != (step.getStep().getArgument() != null)) {
            return Optional.of(
                    pattern.endsWith(":")
                            ? "this step needs a doc string or table below it"
                            : "this step takes no doc string or table");
        }
        return pattern.startsWith("the fault {string}") ? faultProblem(step) : Optional.empty();
    }

    private static Optional<String> faultProblem(PickleStepTestStep step) {
        var quoted = step.getDefinitionArgument().getFirst().getValue();
        try {
            var _ = FaultSpec.parse(quoted.substring(1, quoted.length() - 1));
            return Optional.empty();
        } catch (InvalidFaultException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
