package turtlelab.features.steps;

import static org.hamcrest.Matchers.hasSize;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Then;
import java.time.Duration;
import java.util.List;
import net.serenitybdd.screenplay.Question;
import turtlelab.features.abilities.RunCommands;
import turtlelab.features.process.ProcessOutput;

/** Steps about what background processes print. */
@StepDoc("Output of background processes")
public final class OutputSteps {
    @StepDoc(order = 1, value = "Searches its stdout and stderr since its start.")
    @Then("within {limit} the process {process} prints {string}")
    public void prints(Duration limit, String name, String text) {
        printsTimes(limit, name, text, 1);
    }

    @StepDoc(order = 2, value = "At least this often.")
    @Then("within {limit} the process {process} prints {string} {int} time(s)")
    public void printsTimes(Duration limit, String name, String text, int times) {
        ProcessChecks.prints(output(name), limit, text, times);
    }

    @StepDoc(order = 3, value = "Part of a line matches this Java regular expression.")
    @Then("within {limit} the process {process} prints a line matching {string}")
    public void printsMatch(Duration limit, String name, String regex) {
        ProcessChecks.printsMatch(output(name), limit, regex);
    }

    @StepDoc(
            order = 4,
            value = "Only output counts since the latest step that injected a fault, or paused,"
                    + " stopped or restarted a node or process.")
    @Then("within {limit} the process {process} prints {string} since the last fault")
    public void printsSinceFault(Duration limit, String name, String text) {
        printsTimesSinceFault(limit, name, text, 1);
    }

    @StepDoc(order = 5, value = "The same by count.")
    @Then("within {limit} the process {process} prints {string} {int} time(s) since the last fault")
    public void printsTimesSinceFault(Duration limit, String name, String text, int times) {
        ProcessChecks.prints(commands().outputSinceFault(name), limit, text, times);
    }

    @StepDoc(order = 6, value = "The same by regular expression.")
    @Then("within {limit} the process {process} prints a line matching {string} since the last fault")
    public void printsMatchSinceFault(Duration limit, String name, String regex) {
        ProcessChecks.printsMatch(commands().outputSinceFault(name), limit, regex);
    }

    @StepDoc(order = 7, value = "The text is not in its output so far.")
    @Then("the process {process} has not printed {string}")
    public void hasNotPrinted(String name, String text) {
        ProcessChecks.doesNotPrint(output(name), Duration.ZERO, text);
    }

    @StepDoc(order = 8, value = "The same for its output since then.")
    @Then("the process {process} has not printed {string} since the last fault")
    public void hasNotPrintedSinceFault(String name, String text) {
        ProcessChecks.doesNotPrint(commands().outputSinceFault(name), Duration.ZERO, text);
    }

    @StepDoc(order = 9, value = "It keeps running, and the text is not in its new output.")
    @Then("for {duration} the process {process} does not print {string}")
    public void doesNotPrint(Duration length, String name, String text) {
        var process = commands().named(name).group();
        ProcessChecks.doesNotPrint(process.outputFrom(process.outputSize()), length, text);
        ProcessChecks.isRunning(process);
    }

    @StepDoc(
            order = 10,
            value = "Counts the running processes whose output has the first text, and after it not the second.")
    @Then("within {limit} exactly one of the processes {processes} last printed {string} rather than {string}")
    public void exactlyOne(Duration limit, List<String> names, String entered, String left) {
        Expect.within(
                limit,
                theOperator(),
                Question.about("the processes in that state").answeredBy(_ -> inState(names, entered, left)),
                hasSize(1));
    }

    private static List<String> inState(List<String> names, String entered, String left) {
        return names.stream()
                .distinct()
                .filter(name -> {
                    var text = output(name).text();
                    int lead = endOfLast(entered, text) - endOfLast(left, text);
                    // One text may end with the other, as "not leading" does with
                    // "leading".
                    return commands().named(name).isRunning()
                            && text.contains(entered)
                            && (lead > 0 || (lead == 0 && entered.length() > left.length()));
                })
                .toList();
    }

    private static int endOfLast(String part, String text) {
        return text.contains(part) ? text.lastIndexOf(part) + part.length() : 0;
    }

    private static ProcessOutput output(String name) {
        return commands().named(name).group().outputFrom(0);
    }

    private static RunCommands commands() {
        return RunCommands.as(theOperator());
    }
}
