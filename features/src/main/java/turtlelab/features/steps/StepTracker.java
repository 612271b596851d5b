package turtlelab.features.steps;

import io.cucumber.plugin.ConcurrentEventListener;
import io.cucumber.plugin.event.EventPublisher;
import io.cucumber.plugin.event.PickleStepTestStep;
import io.cucumber.plugin.event.TestCase;
import io.cucumber.plugin.event.TestCaseStarted;
import java.util.Optional;
import java.util.stream.Stream;

/** A Cucumber plugin that tells the hooks the steps of their scenario, which Cucumber does not pass to them. */
public final class StepTracker implements ConcurrentEventListener {
    private static final ThreadLocal<TestCase> SCENARIO = new ThreadLocal<>();

    @Override
    public void setEventPublisher(EventPublisher publisher) {
        publisher.registerHandlerFor(TestCaseStarted.class, it -> SCENARIO.set(it.getTestCase()));
    }

    /** The step at this index in this thread's scenario; empty in a run without the plugin. */
    static Optional<PickleStepTestStep> findStep(int index) {
        return Stream.ofNullable(SCENARIO.get())
                .flatMap(it -> it.getTestSteps().stream())
                .filter(PickleStepTestStep.class::isInstance)
                .map(PickleStepTestStep.class::cast)
                .skip(index)
                .findFirst();
    }
}
