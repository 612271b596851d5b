package turtlelab.features.runner;

import io.cucumber.plugin.ConcurrentEventListener;
import io.cucumber.plugin.event.EventPublisher;
import io.cucumber.plugin.event.StepDefinedEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import turtlelab.labctl.scenario.TestPlan;

/** A Cucumber listener that collects the steps of the user's jars. */
final class OwnSteps implements ConcurrentEventListener {
    private final Map<String, String> locations = new TreeMap<>();

    /** Finds them by a dry run, since Cucumber defines steps only for a scenario. */
    static OwnSteps in(TestPlan.Selection selection) throws IOException {
        var steps = new OwnSteps();
        if (selection.jars().isEmpty()) {
            return steps;
        }
        try (var cucumber =
                new CucumberLauncher(new TestPlan.Selection(List.of(), "", "", selection.jars(), selection.glue()))) {
            cucumber.dryRun(steps);
        }
        return steps;
    }

    @Override
    public void setEventPublisher(EventPublisher publisher) {
        publisher.registerHandlerFor(StepDefinedEvent.class, event -> {
            var step = event.getStepDefinition();
            if (!StepCatalog.isOurs(step.getLocation())) {
                locations.put(step.getPattern(), step.getLocation());
            }
        });
    }

    /** The library's steps, then these. */
    List<StepCatalog.Step> afterTheLibrary() {
        var steps = new ArrayList<>(StepCatalog.steps());
        locations.forEach((pattern, location) ->
                steps.add(new StepCatalog.Step("Your own steps", List.of("* " + pattern), location)));
        return steps;
    }
}
