package turtlelab.features.steps;

import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theWarnings;

import io.cucumber.java.After;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.abilities.RunCommands;
import turtlelab.features.base.Waits;
import turtlelab.features.process.BackgroundProcess;

/** Steps that run a shell command to its end. */
@StepDoc("Commands")
public final class CommandSteps {
    static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    /** The location of the step whose command has failed, until a step checks that command. */
    private Optional<String> uncheckedFailure = Optional.empty();

    @StepDoc(
            order = 1,
            traits = {StepDoc.Trait.RUNS_COMMAND, StepDoc.Trait.PLAIN_ACTION},
            value = "Runs it with `sh` for at most 60 seconds, connected to the lab. Its children end with it.")
    @When("I run {string}")
    public void run(String script) {
        runWithin(script, TIMEOUT);
    }

    @StepDoc(
            order = 2,
            traits = {StepDoc.Trait.RUNS_COMMAND, StepDoc.Trait.PLAIN_ACTION},
            value = "The same with a doc string."
                    + " Only its last command sets the exit code, unless it begins with `set -e`.")
    @When("I run:")
    public void runDocString(String script) {
        run(script);
    }

    @StepDoc(
            order = 3,
            traits = {StepDoc.Trait.RUNS_COMMAND, StepDoc.Trait.PLAIN_ACTION},
            value = "The same with another deadline.")
    @When("I run {string} for at most {limit}")
    public void runWithin(String script, Duration limit) {
        reportUncheckedFailure();
        theLab().updateTimeline();
        var code = commands().run(script, limit);
        commands().recordLast();
        if (code.isEmpty()) {
            throw commands().last().outputView().failure("the command was killed at its deadline");
        }
        if (code.getAsInt() != 0) {
            uncheckedFailure = Optional.of(theWarnings().location());
        }
    }

    @StepDoc(order = 4, value = "It exited with 0.")
    @Then("the command succeeds")
    public void succeeds() {
        exitsWith(0);
    }

    @StepDoc(
            order = 5,
            value = "It exited with another code,"
                    + " but not with the shell's 126 or 127 for a program that cannot be started.")
    @Then("the command fails")
    public void fails() {
        uncheckedFailure = Optional.empty();
        ProcessChecks.exitCode(
                commands().last(), Duration.ZERO, both(not(0)).and(not(in(BackgroundProcess.NOT_STARTED))));
    }

    @StepDoc(order = 6, value = "It exited with this code.")
    @Then("the command exits with {int}")
    public void exitsWith(int code) {
        uncheckedFailure = Optional.empty();
        ProcessChecks.exitCode(commands().last(), Duration.ZERO, is(code));
    }

    @StepDoc(order = 7, value = "Searches the last MiB of the command's stdout and stderr.")
    @Then("its output contains {string}")
    public void contains(String text) {
        uncheckedFailure = Optional.empty();
        ProcessChecks.prints(commands().last().outputView(), () -> true, Duration.ZERO, text, 1);
    }

    @StepDoc(order = 8, value = "Fails also if the output exceeded 1 MiB.")
    @Then("its output does not contain {string}")
    public void doesNotContain(String text) {
        ProcessChecks.doesNotPrint(commands().last().outputView(), Duration.ZERO, text);
    }

    @StepDoc(order = 9, value = "Repeats the command until it exits with 0, as for an HTTP health check.")
    @Then("within {limit} the command {string} succeeds")
    public void eventuallySucceeds(Duration limit, String script) {
        reportUncheckedFailure();
        var end = Deadline.in(limit.isZero() ? TIMEOUT : limit, Clock.SYSTEM);
        Waits.inTime(limit, () -> {
            var lastComplete = new AtomicReference<AssertionError>();
            boolean hasSucceeded = Waits.until(limit, () -> {
                var code = end.isOver() ? OptionalInt.empty() : commands().run(script, end.left());
                code.ifPresent(it -> lastComplete.set(describeRun("the last complete one exited with " + it)));
                return code.orElse(-1) == 0;
            });
            if (!hasSucceeded) {
                throw Objects.requireNonNullElseGet(lastComplete.get(), () -> describeRun("the first did not end"));
            }
        });
    }

    @StepDoc(order = 10, value = "Repeats the command during this time, and every run exits with 0.")
    @Then("for {duration} the command {string} succeeds")
    public void keepsSucceeding(Duration length, String script) {
        var _ = Waits.until(length, () -> {
            run(script);
            succeeds();
            return false;
        });
    }

    /** Runs before each further command, and at the end of the scenario. */
    @After
    public void reportUncheckedFailure() {
        if (uncheckedFailure.isPresent()) {
            int code = commands().last().await(Duration.ZERO).orElseThrow();
            var warning = "the command exited with " + code + ", and no step checks that:"
                    + " add `Then the command succeeds` or `Then the command fails`";
            theWarnings().add(uncheckedFailure.get(), warning);
            uncheckedFailure = Optional.empty();
        }
    }

    private static AssertionError describeRun(String outcome) {
        return commands().last().outputView().failure("no run succeeded in time, and " + outcome);
    }

    private static RunCommands commands() {
        return RunCommands.as(theOperator());
    }
}
