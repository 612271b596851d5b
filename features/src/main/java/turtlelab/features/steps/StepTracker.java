package turtlelab.features.steps;

import io.cucumber.plugin.ConcurrentEventListener;
import io.cucumber.plugin.event.EventPublisher;
import io.cucumber.plugin.event.PickleStepTestStep;
import io.cucumber.plugin.event.TestCase;
import io.cucumber.plugin.event.TestCaseStarted;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.timeline.FailureExcerpt;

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

    /** The processes and the strings that a step names. */
    static FailureExcerpt.Subject subjectOf(PickleStepTestStep step) {
        var processes = new ArrayList<String>();
        var texts = new ArrayList<String>();
        for (var argument : step.getDefinitionArgument()) {
            var value = argument.getValue();
            switch (argument.getParameterTypeName()) {
                case "process", "processes" -> processes.addAll(new StepParameters().processes(value));
                case "string" -> texts.add(value.substring(1, value.length() - 1));
                case null, default -> {}
            }
        }
        return new FailureExcerpt.Subject(processes, texts);
    }
}
