package turtlelab.features.steps;

import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.abilities.RunCommands;
import turtlelab.features.base.Waits;
import turtlelab.features.process.BackgroundProcess;

/** Steps that run a shell command to its end. */
@StepDoc("Commands")
public final class CommandSteps {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    @StepDoc(
            order = 1,
            value = "Runs it with `sh` for at most 60 seconds, connected to the lab. Its children end with it.")
    @When("I run {string}")
    public void run(String script) {
        runWithin(script, TIMEOUT);
    }

    @StepDoc(
            order = 2,
            value = "The same with a doc string."
                    + " Only its last command sets the exit code, unless it begins with `set -e`.")
    @When("I run:")
    public void runDocString(String script) {
        run(script);
    }

    @StepDoc(order = 3, value = "The same with another deadline.")
    @When("I run {string} for at most {limit}")
    public void runWithin(String script, Duration limit) {
        if (commands().run(script, limit).isEmpty()) {
            throw commands().last().outputFrom(0).failure("the command was killed at its deadline");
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
        ProcessChecks.exitCode(
                commands().last(), Duration.ZERO, both(not(0)).and(not(in(BackgroundProcess.NOT_STARTED))));
    }

    @StepDoc(order = 6, value = "It exited with this code.")
    @Then("the command exits with {int}")
    public void exitsWith(int code) {
        ProcessChecks.exitCode(commands().last(), Duration.ZERO, is(code));
    }

    @StepDoc(order = 7, value = "Searches the last MiB of the command's stdout and stderr.")
    @Then("its output contains {string}")
    public void contains(String text) {
        ProcessChecks.prints(commands().last().outputFrom(0), Duration.ZERO, text, 1);
    }

    @StepDoc(order = 8, value = "Fails also if the output exceeded 1 MiB.")
    @Then("its output does not contain {string}")
    public void doesNotContain(String text) {
        ProcessChecks.doesNotPrint(commands().last().outputFrom(0), Duration.ZERO, text);
    }

    @StepDoc(order = 9, value = "Repeats the command until it exits with 0, as for an HTTP health check.")
    @Then("within {limit} the command {string} succeeds")
    public void eventuallySucceeds(Duration limit, String script) {
        var end = Deadline.in(limit.isZero() ? TIMEOUT : limit, Clock.SYSTEM);
        Waits.inTime(limit, () -> {
            if (!Waits.until(
                    limit,
                    () -> !end.isOver() && commands().run(script, end.left()).orElse(-1) == 0)) {
                throw commands().last().outputFrom(0).failure("no run succeeded in time");
            }
        });
    }

    private static RunCommands commands() {
        return RunCommands.as(theOperator());
    }
}
