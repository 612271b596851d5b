package turtlelab.features.runner;

import io.cucumber.plugin.event.PickleStepTestStep;
import io.cucumber.plugin.event.TestCase;
import java.util.function.Consumer;
import turtlelab.features.base.FeatureLocations;

/** A check for a scenario whose random faults nothing judges, or whose background check begins too late. */
record UncheckedFaultsCheck(FeatureLocations locations, Consumer<String> warning) {
    private static final String BACKGROUND_CHECK = "I keep checking";

    void check(TestCase scenario, ClaimCheck claims) {
        var steps = scenario.getTestSteps().stream()
                .filter(PickleStepTestStep.class::isInstance)
                .map(PickleStepTestStep.class::cast)
                .toList();
        if (steps.isEmpty() || steps.stream().anyMatch(it -> it.getPattern() == null)) {
            return;
        }
        if (begins(steps.getLast(), BACKGROUND_CHECK)) {
            warn(steps.getLast(), "the scenario ends when this check has just begun: put it before the faults");
        }
        if (steps.stream().anyMatch(it -> begins(it, BACKGROUND_CHECK) || begins(it, "no two of"))) {
            return; // these are checked again at the end
        }
        steps.reversed().stream()
                .takeWhile(it -> claims.isAction(it) && !begins(it, "I run"))
                .filter(it -> begins(it, "random faults"))
                .findFirst()
                .ifPresent(it -> warn(it, "no step checks anything after these faults: add one with Then"));
    }

    private static boolean begins(PickleStepTestStep step, String words) {
        return step.getPattern().startsWith(words);
    }

    private void warn(PickleStepTestStep step, String text) {
        warning.accept(locations.of(step.getUri(), step.getStep().getLine()) + ": " + text);
    }
}
