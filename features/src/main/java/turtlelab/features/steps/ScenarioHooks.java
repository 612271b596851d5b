package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theTimeline;
import static turtlelab.features.steps.StepParameters.theWarnings;

import io.cucumber.java.After;
import io.cucumber.java.AfterAll;
import io.cucumber.java.AfterStep;
import io.cucumber.java.Before;
import io.cucumber.java.BeforeStep;
import io.cucumber.java.Scenario;
import io.cucumber.java.Status;
import io.cucumber.plugin.event.PickleStepTestStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import net.serenitybdd.core.Serenity;
import net.serenitybdd.screenplay.actors.Cast;
import net.serenitybdd.screenplay.actors.OnStage;
import turtlelab.common.client.Login;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.features.abilities.RunCommands;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.abilities.UseTheV2Api;
import turtlelab.features.base.FeatureLocations;
import turtlelab.features.base.Skip;
import turtlelab.features.lab.FailureEvidence;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.lab.ScenarioLabPool;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.timeline.FailureExcerpt;
import turtlelab.labctl.timeline.OutageTally;
import turtlelab.labctl.timeline.OutageVerdict;
import turtlelab.labctl.timeline.TimelineEvent;
import turtlelab.labctl.timeline.TimelineText;

/** Cucumber hooks that skip scenarios by tag, give actors their abilities, and clean up. */
public final class ScenarioHooks {
    /** The beginning of a scenario's log entry that the summary repeats. */
    public static final String WARNING = "Warning: ";

    /** The beginning of a log entry with the line that a step has matched. */
    public static final String MATCH = "Matched: ";

    /** The beginning of a log entry with a fault that a script is injecting. */
    public static final String FAULT = "Fault: ";

    /** The beginning of a log entry with the lines of the timeline around a failure. */
    public static final String EXCERPT = "The timeline around the failure:\n";

    /** The beginning of a log entry with the folder of a failure's files. */
    public static final String EVIDENCE = "Evidence: ";

    /** The beginning of a log entry with what a process has met in a scenario that passed. */
    public static final String MET = "Outages: ";

    /** The beginning of a log entry with the timeline's file of a scenario that passed. */
    public static final String TIMELINE = "Timeline: ";

    private static final String NEEDS = "@needs-";
    private static final AtomicBoolean CANCELLED = new AtomicBoolean();

    private boolean hasSlot;
    private FailureExcerpt.Subject subject = FailureExcerpt.Subject.NONE;
    private List<OutageVerdict> verdicts = List.of();
    private Duration endedAt = Duration.ZERO;

    /** Skips all further steps, after Ctrl-C. */
    public static void cancel() {
        CANCELLED.set(true);
    }

    @Before(order = 0)
    @BeforeStep
    public void skipIfCancelled() {
        Skip.unless(!CANCELLED.get(), "interrupted");
    }

    /** A scenario tagged {@code @needs-pause} runs only on drivers that support {@code PAUSE}. */
    @Before(order = 1)
    public void skipByTags(Scenario scenario) {
        var lab = RunSettings.current().spec();
        var capabilities = Drivers.open(lab.driver(), Path.of("")).capabilities();
        for (var tag : scenario.getSourceTagNames()) {
            boolean isMet = switch (tag) {
                case "@only-local" -> lab.driver().equals(LocalDriver.NAME);
                case "@only-turtled" -> lab.engine() == Engine.TURTLED;
                default ->
                    Stream.of(DriverCapability.values())
                            .filter(it -> tag.equals(tagOf(it)))
                            .allMatch(capabilities::contains);
            };
            Skip.unless(isMet, "%s, and the lab is %s on %s".formatted(tag, lab.engine(), lab.driver()));
        }
    }

    private static String tagOf(DriverCapability capability) {
        return NEEDS + capability.name().toLowerCase(Locale.ROOT);
    }

    @Before(order = 2)
    @SuppressWarnings("unchecked") // Serenity takes generic varargs without declaring them safe.
    public void setUp(Scenario scenario) {
        var holder = ScenarioLabPool.acquire();
        hasSlot = true;
        var settings = RunSettings.current();
        var uri = scenario.getUri();
        var folder = "file".equals(uri.getScheme())
                ? Path.of(uri).resolveSibling("")
                : settings.session().folder();
        OnStage.setTheStage(Cast.whereEveryoneCan(actor -> {
            var api = new UseTheApi(
                    holder, Login.parse(settings.session().context().login()));
            var commands = new RunCommands(holder, folder);
            actor.can(new RunTheLab(holder))
                    .can(api)
                    .can(new UseTheV2Api(holder))
                    .can(new UseATerminal(holder, api))
                    .can(commands)
                    .can(new RunProcesses(holder, commands));
        }));
        holder.onForeignFault(RunProcesses.as(theOperator())::markFault);
    }

    @BeforeStep
    public void recordStep(Scenario scenario) {
        var step = StepTracker.findStep(theWarnings().stepNumber()).map(PickleStepTestStep::getStep);
        int line = step.isPresent() ? step.get().getLine() : scenario.getLine();
        theWarnings().beginStep(locate(scenario, line), theTimeline().now());
        step.ifPresent(it -> theTimeline().add(TimelineEvent.Kind.STEP, "", it.getKeyword() + it.getText()));
    }

    private static String locate(Scenario scenario, int line) {
        return new FeatureLocations(RunSettings.current().session().folder()).of(scenario.getUri(), line);
    }

    @AfterStep
    public void noteFailedStep(Scenario scenario) {
        if (hasSlot && scenario.isFailed()) {
            StepTracker.findStep(theWarnings().stepNumber() - 1).ifPresent(it -> subject = StepTracker.subjectOf(it));
        }
    }

    /** Steps from a user's jar find the lab in system properties. */
    @BeforeStep
    public void publishVariables() {
        ScenarioLabHolder.current().labIfAny().ifPresent(it -> it.variables().forEach(System::setProperty));
    }

    /** A scenario whose steps have passed can still have lost a process. */
    @After(order = Integer.MAX_VALUE - 2)
    public void checkProcesses(Scenario scenario) {
        if (!hasSlot || scenario.getStatus() != Status.PASSED) {
            return;
        }
        var processes = RunProcesses.as(theOperator());
        processes.requireNoBypass();
        var exits = processes.findUnexpectedExits();
        var strictness = RunSettings.current().strictness();
        if ((strictness.strict() || strictness.failOnWarning()) && !exits.isEmpty()) {
            throw new AssertionError(String.join("; ", exits));
        }
        exits.forEach(it -> scenario.log(WARNING + it));
    }

    /** Runs after the hooks of the step classes: a lower order runs later. */
    @After(order = 3)
    public void stopProcesses(Scenario scenario) throws InterruptedException {
        if (!hasSlot) {
            return;
        }
        var _ = Thread.interrupted(); // Ctrl-C must not stop the cleanup
        ScenarioLabHolder.current().labIfAny().ifPresent(ScenarioLab::stopObserving);
        endedAt = theTimeline().now();
        // The general verdict on an outage may be about other keys than the obligation that a step has judged.
        verdicts = ScenarioLabHolder.current().assessment().isPresent()
                ? List.of()
                : ScenarioLabHolder.current().verdicts();
        theTimeline().add("the scenario has ended");
        var processes = RunProcesses.as(theOperator());
        try {
            processes.reportUnusedEndpoints();
            processes.terminateAll();
        } finally {
            RunCommands.as(theOperator()).deleteFolder();
        }
        var warnings = theWarnings().all();
        warnings.forEach(it -> scenario.log(WARNING + it));
        if (RunSettings.current().strictness().failOnWarning()
                && !warnings.isEmpty()
                && scenario.getStatus() == Status.PASSED) {
            throw new AssertionError(String.join("\n", warnings));
        }
    }

    @After(order = 2)
    public void tearDown(Scenario scenario) throws IOException, InterruptedException {
        if (!hasSlot) {
            return;
        }
        var _ = Thread.interrupted(); // Ctrl-C must not stop the cleanup
        try {
            var assessment = ScenarioLabHolder.current().assessment();
            assessment.ifPresent(it -> RunSettings.current().review().add(locate(scenario, scenario.getLine()), it));
            if (scenario.isFailed() && !CANCELLED.get()) {
                attachEvidence(scenario);
            } else if (assessment.isPresent()) {
                keepTimeline(scenario);
            } else if (scenario.getStatus() == Status.PASSED) {
                reportOutages(scenario);
                keepTimeline(scenario);
            }
        } finally {
            System.clearProperty("ETCDCTL_USER");
            OnStage.drawTheCurtain();
            ScenarioLabPool.release();
        }
    }

    /** A search repeats its outages, so each kind of verdict is shown once. The timeline has them all. */
    private void reportOutages(Scenario scenario) {
        for (var process : RunProcesses.as(theOperator()).all()) {
            var lines = new ArrayList<>(List.of(OutageTally.describe(theTimeline(), process.name(), verdicts)));
            var shown = new HashSet<List<Object>>();
            for (var verdict : verdicts) {
                if (verdict.process().equals(process.name())
                        && theWarnings().all().stream().noneMatch(it -> it.endsWith(verdict.describe()))
                        && shown.add(List.of(verdict.outage().target().kind(), verdict.result()))) {
                    lines.add(verdict.describe());
                }
            }
            lines.forEach(it -> scenario.log(MET + it));
            Serenity.recordReportData()
                    .withTitle("Outages of " + process.name())
                    .andContents(String.join("\n", lines));
        }
    }

    private void keepTimeline(Scenario scenario) throws IOException {
        var folder = Files.createDirectories(RunSettings.current().evidence().resolveSibling("timelines"));
        var file = folder.resolve(nameOf(scenario) + ".txt");
        Files.writeString(file, new TimelineText(theTimeline()).all(true, verdicts));
        scenario.log(TIMELINE + file);
    }

    private void attachEvidence(Scenario scenario) throws IOException {
        var lab = ScenarioLabHolder.current().labIfAny();
        if (lab.isEmpty()) {
            return;
        }
        var texts = FailureEvidence.of(lab.get(), scenario.getId(), endedAt, verdicts);
        RunCommands.as(theOperator()).lastOutput().ifPresent(it -> texts.put("command.txt", it));
        for (var process : RunProcesses.as(theOperator()).all()) {
            texts.put(
                    "process-" + process.name() + ".txt",
                    process.marks().sinceStart().text());
        }
        var folder = evidenceFolder(scenario);
        scenario.log(EXCERPT + new FailureExcerpt(theTimeline(), subject, endedAt).text());
        scenario.log(EVIDENCE + folder);
        var linkedOnly = Set.of(FailureEvidence.PICTURE, FailureEvidence.TIMELINE);
        for (var text : texts.entrySet()) {
            Files.writeString(folder.resolve(text.getKey()), text.getValue());
            if (!text.getValue().isBlank() && !linkedOnly.contains(text.getKey())) {
                Serenity.recordReportData().withTitle(text.getKey()).andContents(text.getValue());
            }
        }
    }

    /** Creates the folder for a scenario's files, which is named after its feature file and line. */
    static Path evidenceFolder(Scenario scenario) throws IOException {
        return Files.createDirectories(RunSettings.current().evidence().resolve(nameOf(scenario)));
    }

    private static String nameOf(Scenario scenario) {
        var path = scenario.getUri().getSchemeSpecificPart();
        var name = path.substring(path.lastIndexOf('/') + 1).replace(".feature", "");
        return "%s-%d-%s".formatted(name, scenario.getLine(), scenario.getId().substring(0, 4));
    }

    @AfterAll
    public static void removeLabs() throws InterruptedException {
        var _ = Thread.interrupted();
        ScenarioLabPool.clear();
    }
}
