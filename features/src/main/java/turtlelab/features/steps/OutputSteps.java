package turtlelab.features.steps;

import static org.hamcrest.Matchers.hasSize;
import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theWarnings;

import io.cucumber.java.After;
import io.cucumber.java.Before;
import io.cucumber.java.Scenario;
import io.cucumber.java.en.Then;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import net.serenitybdd.screenplay.Question;
import turtlelab.features.abilities.ProcessOutputs;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.lab.ScenarioWarnings;
import turtlelab.features.process.ProcessOutput;
import turtlelab.labctl.timeline.ProcessState;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineText;

/** Steps about what background processes print. */
@StepDoc("Output of background processes")
public final class OutputSteps {
    /** The location of the first step that has found a text absent, by process. */
    private final Map<String, String> absenceChecks = new LinkedHashMap<>();

    private final Supplier<ProcessOutputs> outputs;
    private final Supplier<ScenarioWarnings> warnings;
    private Consumer<String> log;

    public OutputSteps() {
        this(() -> RunProcesses.as(theOperator()), () -> theWarnings(), _ -> {});
    }

    OutputSteps(Supplier<ProcessOutputs> outputs, Supplier<ScenarioWarnings> warnings, Consumer<String> log) {
        this.log = log;
        this.outputs = outputs;
        this.warnings = warnings;
    }

    @Before
    public void remember(Scenario current) {
        log = current::log;
    }

    @StepDoc(order = 1, value = "Searches its stdout and stderr since a step started or restarted it.")
    @Then("within {limit} the process {process} prints {string}")
    public void prints(Duration limit, String name, String text) {
        printsTimes(limit, name, text, 1);
    }

    @StepDoc(order = 2, value = "At least this often.")
    @Then("within {limit} the process {process} prints {string} {int} time(s)")
    public void printsTimes(Duration limit, String name, String text, int times) {
        ProcessChecks.prints(output(name), hasEnded(name), limit, text, times);
        showMatch(output(name), text, it -> it.contains(text));
        warnIfOld(name, "\"%s\"".formatted(text), it -> it.contains(text));
    }

    @StepDoc(order = 3, value = "Part of a line matches this Java regular expression.")
    @Then("within {limit} the process {process} prints a line matching {string}")
    public void printsMatch(Duration limit, String name, String regex) {
        ProcessChecks.printsMatch(output(name), hasEnded(name), limit, regex);
        var isMatch = Pattern.compile(regex).asPredicate();
        showMatch(output(name), regex, isMatch);
        warnIfOld(name, "a line matching \"%s\"".formatted(regex), isMatch);
    }

    @StepDoc(
            order = 4,
            value = "Searches only the output since the latest step that injected a fault, or paused,"
                    + " stopped or restarted a node or process.")
    @Then("within {limit} the process {process} prints {string} since the last fault")
    public void printsSinceFault(Duration limit, String name, String text) {
        printsTimesSinceFault(limit, name, text, 1);
    }

    @StepDoc(order = 5, value = "Counts the occurrences in the output since the last fault.")
    @Then("within {limit} the process {process} prints {string} {int} time(s) since the last fault")
    public void printsTimesSinceFault(Duration limit, String name, String text, int times) {
        ProcessChecks.prints(outputSinceFault(name), hasEnded(name), limit, text, times);
        showMatch(outputSinceFault(name), text, it -> it.contains(text));
    }

    @StepDoc(order = 6, value = "Matches a regular expression against the output since the last fault.")
    @Then("within {limit} the process {process} prints a line matching {string} since the last fault")
    public void printsMatchSinceFault(Duration limit, String name, String regex) {
        ProcessChecks.printsMatch(outputSinceFault(name), hasEnded(name), limit, regex);
        showMatch(outputSinceFault(name), regex, Pattern.compile(regex).asPredicate());
    }

    @StepDoc(order = 7, value = "The text is not in its output so far, also from before a fault script restarted it.")
    @Then("the process {process} has not printed {string}")
    public void hasNotPrinted(String name, String text) {
        prepareAbsenceCheck(name);
        ProcessChecks.doesNotPrint(output(name), Duration.ZERO, text);
    }

    @StepDoc(order = 8, value = "The same for its output since then.")
    @Then("the process {process} has not printed {string} since the last fault")
    public void hasNotPrintedSinceFault(String name, String text) {
        prepareAbsenceCheck(name);
        ProcessChecks.doesNotPrint(outputSinceFault(name), Duration.ZERO, text);
    }

    @StepDoc(order = 9, value = "It keeps running, and the text is not in its new output.")
    @Then("for {duration} the process {process} does not print {string}")
    public void doesNotPrint(Duration length, String name, String text) {
        prepareAbsenceCheck(name);
        boolean followsFault = outputs.get().followsFault();
        ProcessChecks.doesNotPrint(outputs.get().marksOf(name).since(timeline().now()), length, text);
        ProcessChecks.isRunning(outputs.get().exitCodeOf(name), outputs.get().outputOfRun(name));
        if (followsFault && outputSinceFault(name).text().contains(text)) {
            var problem = "%s printed \"%s\" after the fault began, but before this step".formatted(name, text);
            var meant = "the process %s has not printed \"%s\" since the last fault".formatted(name, text);
            warnings.get().add(problem + ": you probably mean `" + meant + "`");
        }
    }

    @StepDoc(
            order = 10,
            value = "Counts the running processes whose output has the first text, and after it not the second.")
    @Then("within {limit} exactly one of the processes {processes} last printed {string} rather than {string}")
    public void exactlyOne(Duration limit, List<String> names, String entered, String left) {
        Expect.within(
                limit,
                theOperator(),
                Question.about("the processes in that state")
                        .answeredBy(_ -> inState(names, new ProcessState(entered, left))),
                hasSize(1));
    }

    private void prepareAbsenceCheck(String name) {
        outputs.get().awaitOutput(List.of(name));
        absenceChecks.putIfAbsent(name, warnings.get().location());
    }

    /** Output from any time of the scenario shows that the steps can see what a process says. */
    @After
    public void reportSilentProcesses() {
        absenceChecks.forEach((name, location) -> {
            if (timeline().outputSizeAt(name, timeline().now()) == 0) {
                var problem = name + " printed nothing at all, so this step could not fail";
                warnings.get().add(location, problem + ": make it log to stdout or stderr, unbuffered");
            }
        });
    }

    List<String> inState(List<String> names, ProcessState state) {
        return names.stream().distinct().filter(it -> isInState(it, state)).toList();
    }

    private boolean isInState(String name, ProcessState state) {
        timeline().showState(name, state);
        if (outputs.get().exitCodeOf(name).isPresent()) {
            return false;
        }
        var ofThisRun = outputs.get().outputOfRun(name);
        var isIn = state.after(ofThisRun.text());
        if (isIn.isEmpty() && ofThisRun.exceededLimit().isPresent()) {
            timeline().requireComplete(name, Duration.ZERO);
        }
        return isIn.orElse(false);
    }

    /** Shows a line that has more than the wanted text, since "leading" also matches "not leading". */
    private void showMatch(ProcessOutput output, String wanted, Predicate<String> isMatch) {
        var line = output.text().lines().filter(isMatch).findFirst().orElse(wanted);
        if (!line.equals(wanted)) {
            log.accept(ScenarioHooks.MATCH + TimelineText.shorten(line));
        }
    }

    private void warnIfOld(String name, String wanted, Predicate<String> isMatch) {
        if (outputs.get().marksOf(name).sinceFaultSeries().text().lines().noneMatch(isMatch)) {
            warnings.get()
                    .add(("the only match is from before the last fault: you probably mean"
                                    + " `the process %s prints %s since the last fault within ...`")
                            .formatted(name, wanted));
        }
    }

    private ProcessOutput output(String name) {
        return outputs.get().marksOf(name).sinceStart();
    }

    private ProcessOutput outputSinceFault(String name) {
        return outputs.get().outputSinceFault(name);
    }

    private Timeline timeline() {
        return outputs.get().timeline();
    }

    private BooleanSupplier hasEnded(String name) {
        return () -> outputs.get().hasEnded(name);
    }
}
