package turtlelab.features.runner;

import io.cucumber.plugin.event.PickleStepTestStep;
import io.cucumber.plugin.event.TestCase;
import java.util.function.Consumer;
import turtlelab.features.base.FeatureLocations;
import turtlelab.features.steps.StepDoc;

/** A check for random faults or an outage that no step follows up, and for a background check that begins too late. */
record UncheckedFaultsCheck(FeatureLocations locations, Consumer<String> warning) {
    void check(TestCase scenario, ClaimCheck claims) {
        var steps = scenario.getTestSteps().stream()
                .filter(PickleStepTestStep.class::isInstance)
                .map(PickleStepTestStep.class::cast)
                .toList();
        if (steps.isEmpty() || steps.stream().anyMatch(it -> it.getPattern() == null)) {
            return;
        }
        if (StepCatalog.has(steps.getLast(), StepDoc.Trait.BACKGROUND_CHECK)) {
            warn(steps.getLast(), "the scenario ends when this check has just begun: put it before the faults");
        }
        if (steps.stream().anyMatch(it -> StepCatalog.has(it, StepDoc.Trait.INVARIANT))) {
            return;
        }
        for (var step : steps.reversed()) {
            if (!claims.isAction(step) || StepCatalog.has(step, StepDoc.Trait.RUNS_COMMAND)) {
                return;
            }
            if (StepCatalog.has(step, StepDoc.Trait.RANDOM_FAULTS)) {
                warn(step, "no step checks anything after these faults: add one with Then");
                return;
            }
            if (StepCatalog.has(step, StepDoc.Trait.CLIENT_OUTAGE)) {
                warn(step, "no step checks anything after this outage: add one with Then");
                return;
            }
        }
    }

    private void warn(PickleStepTestStep step, String text) {
        warning.accept(locations.of(step.getUri(), step.getStep().getLine()) + ": " + text);
    }
}
