package turtlelab.features.runner;

import io.cucumber.core.gherkin.FeatureParserException;
import io.cucumber.messages.types.Envelope;
import io.cucumber.plugin.ConcurrentEventListener;
import io.cucumber.plugin.event.EventPublisher;
import io.cucumber.plugin.event.Node;
import io.cucumber.plugin.event.PickleStepTestStep;
import io.cucumber.plugin.event.Status;
import io.cucumber.plugin.event.TestCaseStarted;
import io.cucumber.plugin.event.TestSourceParsed;
import io.cucumber.plugin.event.TestSourceRead;
import io.cucumber.plugin.event.TestStepFinished;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.LabException;
import turtlelab.features.base.FeatureLocations;
import turtlelab.labctl.scenario.TestPlan;

/** A dry run that finds syntax errors and undefined or ambiguous steps before any lab starts. */
final class FeaturePrecheck implements ConcurrentEventListener {
    private static final Pattern SYNTAX_ERROR = Pattern.compile("\\((\\d+):\\d+\\): (.*)");
    private static final Pattern FAILED_FILE = Pattern.compile("Failed to parse resource at: (\\S+)");

    private final FeatureLocations locations;
    private final TestPlan.Strictness strictness;
    private final ClaimCheck claims = new ClaimCheck();
    private final Set<Path> inputs = new HashSet<>();
    private final OwnSteps ownSteps = new OwnSteps();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> ignoredLines = new LinkedHashSet<>();
    private StepUsageCheck usage;
    private int scenarios;

    FeaturePrecheck(FeatureLocations locations, TestPlan.Strictness strictness) {
        this.locations = locations;
        this.strictness = strictness;
        this.usage = new StepUsageCheck(locations.folder(), inputs::add);
    }

    /** The files that the run needs: its features, and the fault scripts that steps run. */
    Set<Path> inputs() {
        return Set.copyOf(inputs);
    }

    /** What the check found that this run does not refuse. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Returns the number of selected scenarios.
     *
     * @throws LabException if there is none, or a feature cannot run
     */
    int check(CucumberLauncher cucumber) {
        try {
            cucumber.dryRun(this);
        } catch (FeatureParserException e) {
            syntaxErrors(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) { // an invalid tag expression, or steps that cannot be loaded
            problems.add(e.getMessage()
                    + (e.getCause() == null ? "" : ": " + e.getCause().getMessage()));
        }
        // An ignored line may be the cause of the other problems.
        (problems.isEmpty() && scenarios > 0 && !strictness.strict() ? warnings : problems).addAll(ignoredLines);
        if (strictness.failOnWarning()) {
            problems.addAll(warnings);
        }
        if (problems.isEmpty() && scenarios == 0) {
            problems.add("no scenario is selected: check the files, --tags and --name");
        }
        if (!problems.isEmpty()) {
            var lines = problems.stream().flatMap(String::lines).map(Printable::line);
            throw LabException.invalid(lines.collect(Collectors.joining("\n")));
        }
        return scenarios;
    }

    private void syntaxErrors(String message) {
        var file = FAILED_FILE.matcher(message);
        var errors = SYNTAX_ERROR.matcher(message).results().toList();
        if (!file.find() || errors.isEmpty()) {
            problems.add(message);
            return;
        }
        for (var error : errors) {
            var location = locations.of(URI.create(file.group(1)), Integer.parseInt(error.group(1)));
            var detail = error.group(2).replace("#", "");
            problems.add(location + ": "
                    + (NoBreakSpaces.occurIn(detail) ? NoBreakSpaces.ADVICE : "syntax error: " + detail));
        }
    }

    @Override
    public void setEventPublisher(EventPublisher publisher) {
        ownSteps.setEventPublisher(publisher);
        publisher.registerHandlerFor(Envelope.class, new OutlineCheck(locations, warnings::add)::check);
        claims.setEventPublisher(publisher);
        publisher.registerHandlerFor(TestSourceRead.class, this::checkEncoding);
        publisher.registerHandlerFor(TestSourceRead.class, this::noteFeature);
        publisher.registerHandlerFor(
                TestSourceParsed.class, it -> it.getNodes().forEach(node -> checkExamples(it.getUri(), node)));
        publisher.registerHandlerFor(TestStepFinished.class, this::checkStep);
        publisher.registerHandlerFor(TestCaseStarted.class, this::checkScenario);
    }

    private void noteFeature(TestSourceRead event) {
        if ("file".equals(event.getUri().getScheme())) {
            inputs.add(Path.of(event.getUri()).normalize());
        }
    }

    private void checkEncoding(TestSourceRead event) {
        for (int line : NoBreakSpaces.findIgnoredLines(event.getSource())) {
            ignoredLines.add(locations.of(event.getUri(), line) + ": " + NoBreakSpaces.ADVICE);
        }
        int bad = event.getSource().indexOf('\uFFFD');
        if (bad >= 0) {
            int line = (int) event.getSource().substring(0, bad + 1).lines().count();
            problems.add(locations.of(event.getUri(), line) + ": the file is not UTF-8: save it in that encoding");
        }
    }

    private void checkExamples(URI feature, Node node) {
        if (node instanceof Node.Examples examples && examples.elements().isEmpty()) {
            (strictness.strict() ? problems : warnings)
                    .add(locations.of(feature, node.getLocation().getLine())
                            + ": these Examples have no rows, so nothing runs");
        } else if (node instanceof Node.Container<?> container) {
            container.elements().forEach(it -> checkExamples(feature, it));
        }
    }

    private void checkScenario(TestCaseStarted event) {
        usage = new StepUsageCheck(locations.folder(), inputs::add);
        scenarios++;
        var scenario = event.getTestCase();
        new UncheckedFaultsCheck(locations, warnings::add).check(scenario, claims);
        if (scenario.getTestSteps().stream().noneMatch(PickleStepTestStep.class::isInstance)) {
            var location =
                    locations.of(scenario.getUri(), scenario.getLocation().getLine());
            problems.add(location + ": the scenario has no step: begin each with Given, When, Then or And");
        }
    }

    private void checkStep(TestStepFinished event) {
        if (!(event.getTestStep() instanceof PickleStepTestStep step)) {
            return;
        }
        var location = locations.of(step.getUri(), step.getStep().getLine());
        if (step.getPattern() != null) {
            claims.warning(step).ifPresent(it -> warnings.add(location + ": " + it));
            usage.problem(step).ifPresent(it -> problems.add(location + ": " + it));
            return;
        }
        usage.assumeLab();
        var text = step.getStep().getText();
        if (event.getResult().getStatus() == Status.AMBIGUOUS) {
            problems.add(location + ": ambiguous step: "
                    + event.getResult().getError().getMessage());
            return;
        }
        if (NoBreakSpaces.occurIn(text)) {
            problems.add(location + ": " + NoBreakSpaces.ADVICE);
            return;
        }
        var nearest = new NearestSteps(ownSteps.afterTheLibrary());
        problems.add("%s: undefined step: %s\n  the nearest of `labctl test --steps`:\n    %s"
                .formatted(location, text, String.join("\n    ", nearest.to(text))));
    }
}
