package turtlelab.features.runner;

import io.cucumber.core.exception.CucumberException;
import io.cucumber.plugin.ConcurrentEventListener;
import io.cucumber.plugin.event.EventPublisher;
import io.cucumber.plugin.event.PickleStepTestStep;
import io.cucumber.plugin.event.Result;
import io.cucumber.plugin.event.Status;
import io.cucumber.plugin.event.TestCase;
import io.cucumber.plugin.event.TestCaseFinished;
import io.cucumber.plugin.event.TestCaseStarted;
import io.cucumber.plugin.event.TestStep;
import io.cucumber.plugin.event.TestStepFinished;
import io.cucumber.plugin.event.TestStepStarted;
import io.cucumber.plugin.event.WriteEvent;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import turtlelab.common.text.Printable;
import turtlelab.features.base.FeatureLocations;
import turtlelab.features.steps.ScenarioHooks;

/** A Cucumber listener that prints each step as it runs, and collects the results. */
final class ProgressPrinter implements ConcurrentEventListener {
    private final PrintStream err;
    private final FeatureLocations locations;
    private final int scenarios;
    private final List<ScenarioResult> results = new ArrayList<>();

    private volatile boolean isMuted;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> outages = new ArrayList<>();
    private final List<FailurePanel> failures = new ArrayList<>();
    /** The text of the scenario's steps so far, by their location. */
    private final Map<String, String> steps = new HashMap<>();

    private String lastStep = "";
    private boolean hasPrintedFaults;
    private String match = "";
    private String excerpt = "";
    private String evidence = "";
    private String timeline = "";

    /** Whether the scenario's remaining steps are skipped. */
    private boolean hasEnded;

    ProgressPrinter(PrintStream err, FeatureLocations locations, int scenarios) {
        this.err = err;
        this.locations = locations;
        this.scenarios = scenarios;
    }

    List<ScenarioResult> results() {
        return List.copyOf(results);
    }

    List<FailurePanel> failures() {
        return List.copyOf(failures);
    }

    /** Hides the failures that Ctrl-C causes. */
    void mute() {
        print("\n");
        isMuted = true;
    }

    @Override
    public void setEventPublisher(EventPublisher publisher) {
        publisher.registerHandlerFor(TestCaseStarted.class, it -> scenarioStarted(it.getTestCase()));
        publisher.registerHandlerFor(TestStepStarted.class, it -> stepStarted(it.getTestStep()));
        publisher.registerHandlerFor(TestStepFinished.class, this::stepFinished);
        publisher.registerHandlerFor(WriteEvent.class, it -> logged(it.getText()));
        publisher.registerHandlerFor(TestCaseFinished.class, this::scenarioFinished);
    }

    private void logged(String text) {
        if (text.startsWith(ScenarioHooks.WARNING)) {
            warnings.add(text.substring(ScenarioHooks.WARNING.length()));
            print("  " + Printable.line(text) + "\n");
        } else if (text.startsWith(ScenarioHooks.FAULT)) {
            print("\n      " + Printable.line(text));
            hasPrintedFaults = true;
        } else if (text.startsWith(ScenarioHooks.MET)) {
            outages.add(text.substring(ScenarioHooks.MET.length()));
            print("  " + Printable.line(outages.getLast()) + "\n");
        } else if (text.startsWith(ScenarioHooks.MATCH)) {
            match = text; // the step's own line is not finished yet
        } else if (text.startsWith(ScenarioHooks.EXCERPT)) {
            excerpt = text.substring(ScenarioHooks.EXCERPT.length());
            text.lines().forEach(it -> print("  " + Printable.line(it) + "\n"));
        } else if (text.startsWith(ScenarioHooks.EVIDENCE)) {
            evidence = text.substring(ScenarioHooks.EVIDENCE.length());
        } else if (text.startsWith(ScenarioHooks.TIMELINE)) {
            timeline = text.substring(ScenarioHooks.TIMELINE.length());
        }
    }

    private void scenarioStarted(TestCase scenario) {
        hasEnded = false;
        lastStep = "";
        excerpt = "";
        evidence = "";
        timeline = "";
        steps.clear();
        warnings.clear();
        outages.clear();
        print("[%d/%d] %s (%s)\n"
                .formatted(
                        results.size() + 1,
                        scenarios,
                        Printable.line(scenario.getName()),
                        Printable.line(location(scenario))));
    }

    private void stepStarted(TestStep step) {
        if (!hasEnded && step instanceof PickleStepTestStep it) {
            var text = it.getStep().getKeyword() + it.getStep().getText();
            steps.put(locations.of(it.getUri(), it.getStep().getLine()), text);
            print("  " + Printable.line(text));
        }
    }

    private void stepFinished(TestStepFinished event) {
        var result = event.getResult();
        if (!hasEnded && event.getTestStep() instanceof PickleStepTestStep step) {
            lastStep = result.getStatus() == Status.PASSED
                    ? ""
                    : locations.of(step.getUri(), step.getStep().getLine());
            print(hasPrintedFaults ? "\n     " : "");
            hasPrintedFaults = false;
            print(String.format(Locale.ROOT, " ... %s, %.1f s\n", status(result), seconds(result)));
            print(match.isEmpty() ? "" : "      " + Printable.line(match) + "\n");
            match = "";
        }
        if (result.getError() != null) {
            message(result)
                    .lines()
                    .filter(it -> !warnings.contains(it))
                    .forEach(it -> print("      " + Printable.line(it) + "\n"));
        }
        hasEnded |= result.getStatus() != Status.PASSED;
    }

    private void scenarioFinished(TestCaseFinished event) {
        var result = event.getResult();
        var scenario = event.getTestCase();
        if (lastStep.isEmpty()) { // a check after the last step begins its message with the step that it is about
            lastStep = steps.keySet().stream()
                    .filter(it -> message(result).startsWith(it + ": "))
                    .findFirst()
                    .orElse("");
        }
        results.add(new ScenarioResult(
                scenario.getName(),
                location(scenario),
                status(result),
                message(result),
                seconds(result),
                lastStep,
                List.copyOf(warnings),
                evidence,
                List.copyOf(outages),
                excerpt,
                timeline));
        if (status(result).equals(ScenarioResult.FAILED)) {
            failures.add(new FailurePanel(
                    scenario.getId().toString(),
                    results.getLast(),
                    steps.getOrDefault(lastStep, "After its last step")));
        }
    }

    private String location(TestCase scenario) {
        return locations.of(scenario.getUri(), scenario.getLocation().getLine());
    }

    private static String status(Result result) {
        return switch (result.getStatus()) {
            case PASSED -> ScenarioResult.PASSED;
            case SKIPPED -> ScenarioResult.SKIPPED;
            default -> ScenarioResult.FAILED;
        };
    }

    private static String message(Result result) {
        var error = result.getError();
        while (error instanceof CucumberException && error.getCause() != null) {
            error = error.getCause();
        }
        return error == null
                ? ""
                : Objects.requireNonNullElse(error.getMessage(), error.toString())
                        .strip();
    }

    private static double seconds(Result result) {
        return result.getDuration().toMillis() / 1e3;
    }

    private void print(String text) {
        if (!isMuted) {
            err.print(text);
            err.flush();
        }
    }
}
