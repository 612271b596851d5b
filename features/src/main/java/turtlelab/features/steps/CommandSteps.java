package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.abilities.RunCommands;

/** Steps that run a shell command to its end. */
@StepDoc("Commands")
public final class CommandSteps {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    @StepDoc(
            order = 1,
            value =
                    "Runs it with `sh` for at most 60 seconds, connected to the lab. Its children"
                            + " end with it.")
    @When("I run {string}")
    public void run(String script) {
        commands().run(script, TIMEOUT);
    }

    @StepDoc(order = 2, value = "The same with a doc string.")
    @When("I run:")
    public void runDocString(String script) {
        run(script);
    }

    @StepDoc(order = 3, value = "The same with another deadline.")
    @When("I run {string} for at most {limit}")
    public void runWithin(String script, Duration limit) {
        commands().run(script, limit);
    }

    @StepDoc(order = 4, value = "It exited with 0.")
    @Then("the command succeeds")
    public void succeeds() {
        exitsWith(0);
    }

    @StepDoc(order = 5, value = "It exited with any other code.")
    @Then("the command fails")
    public void fails() {
        ProcessChecks.exitCode(commands().last(), Duration.ZERO, not(0));
    }

    @StepDoc(order = 6, value = "It exited with this code.")
    @Then("the command exits with {int}")
    public void exitsWith(int code) {
        ProcessChecks.exitCode(commands().last(), Duration.ZERO, is(code));
    }

    @StepDoc(order = 7, value = "Searches the last MiB of the command's stdout and stderr.")
    @Then("its output contains {string}")
    public void contains(String text) {
        ProcessChecks.prints(commands().last(), Duration.ZERO, text);
    }

    @StepDoc(order = 8, value = "Fails also if the output exceeded 1 MiB.")
    @Then("its output does not contain {string}")
    public void doesNotContain(String text) {
        ProcessChecks.hasNotPrinted(commands().last(), text);
    }

    private static RunCommands commands() {
        return RunCommands.as(theOperator());
    }
}
