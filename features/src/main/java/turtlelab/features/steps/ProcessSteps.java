package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import turtlelab.features.abilities.RunProcesses;

/** Steps for a program that runs beside the scenario. */
@StepDoc("Background processes")
public final class ProcessSteps {

    @StepDoc(
            order = 1,
            traits = StepDoc.Trait.PLAIN_ACTION,
            value = "Starts it like a command, with endpoints of its own, under a name of your choice."
                    + " It is stopped at the end of the scenario.")
    @When("I start {string} as {process}")
    public void start(String script, String name) {
        processes().start(name, script);
    }

    @StepDoc(order = 2, value = "SIGSTOP to the process and its children.")
    @When("the process {process} is paused")
    public void isPaused(String name) {
        isRunning(name);
        processes().pause(name);
    }

    @StepDoc(order = 3, value = "SIGCONT.")
    @When("the process {process} is resumed")
    public void isResumed(String name) {
        isRunning(name);
        processes().resume(name);
    }

    @StepDoc(
            order = 4,
            value = "SIGTERM to the process and its children; waits up to 20 seconds until all have exited.")
    @When("the process {process} is stopped")
    public void isStopped(String name) {
        isRunning(name);
        processes().stop(name);
    }

    @StepDoc(order = 5, value = "SIGKILL.")
    @When("the process {process} is killed")
    public void isKilled(String name) {
        isRunning(name);
        processes().kill(name);
    }

    @StepDoc(order = 6, value = "Kills it if it runs, and starts its command again with empty output.")
    @When("the process {process} is restarted")
    public void isRestarted(String name) {
        processes().restart(name);
    }

    @StepDoc(order = 7, value = "It has not exited.")
    @Then("the process {process} is running")
    public void isRunning(String name) {
        ProcessChecks.isRunning(processes().named(name).group());
    }

    @StepDoc(order = 8, value = "Waits for its exit code. An exit that no step causes or checks is a warning.")
    @Then("within {limit} the process {process} exits with {int}")
    public void exitsWith(Duration limit, String name, int code) {
        ProcessChecks.exitCode(processes().named(name).group(), limit, is(code));
        processes().named(name).expectExit();
    }

    private static RunProcesses processes() {
        return RunProcesses.as(theOperator());
    }
}
