package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import turtlelab.features.abilities.RunProcesses;

/** Steps for a program that runs beside the scenario. */
@StepDoc("Background processes")
public final class ProcessSteps {
    /** A loop around a script. A program that cannot be started ends it. */
    private static final String RESTARTING = """
            while :; do (
            %s
            )
            code=$?; case $code in 126|127) exit $code; esac
            echo "(labctl: it exited with $code, and is restarted)"; sleep 1
            done""";

    private final Set<String> restarted = new HashSet<>();

    @StepDoc(
            order = 1,
            traits = StepDoc.Trait.PLAIN_ACTION,
            value = "Starts it like a command, with endpoints of its own, under a name of your choice."
                    + " It is stopped at the end of the scenario.")
    @When("I start {string} as {process}")
    public void start(String script, String name) {
        processes().start(name, restarted.contains(name) ? RESTARTING.formatted(script) : script);
    }

    @StepDoc(order = 2, traits = StepDoc.Trait.PLAIN_ACTION, value = "The same for the script in the doc string.")
    @When("I start this script as {process}:")
    public void startScript(String name, String script) {
        start(script, name);
    }

    @StepDoc(
            order = 3,
            value = "Comes before its start. It is started again a second after each exit, as by a service manager,"
                    + " and later steps see all these runs as one.")
    @Given("the process {process} is restarted whenever it exits")
    public void restartOnExit(String name) {
        if (processes().isProcess(name)) {
            throw new IllegalStateException(
                    "the process %s has been started already: put this step before its start".formatted(name));
        }
        restarted.add(name);
    }

    @StepDoc(order = 4, value = "SIGSTOP to the process and its children.")
    @When("the process {process} is paused")
    public void isPaused(String name) {
        isRunning(name);
        processes().pause(name);
    }

    @StepDoc(order = 5, value = "SIGCONT.")
    @When("the process {process} is resumed")
    public void isResumed(String name) {
        isRunning(name);
        processes().resume(name);
    }

    @StepDoc(
            order = 6,
            value = "SIGTERM to the process and its children; waits up to 20 seconds until all have exited.")
    @When("the process {process} is stopped")
    public void isStopped(String name) {
        isRunning(name);
        processes().stop(name);
    }

    @StepDoc(order = 7, value = "SIGKILL.")
    @When("the process {process} is killed")
    public void isKilled(String name) {
        isRunning(name);
        processes().kill(name);
    }

    @StepDoc(order = 8, value = "Kills it if it runs, and starts its command again with empty output.")
    @When("the process {process} is restarted")
    public void isRestarted(String name) {
        processes().restart(name);
    }

    @StepDoc(order = 9, value = "It has not exited.")
    @Then("the process {process} is running")
    public void isRunning(String name) {
        ProcessChecks.isRunning(processes().named(name).group());
    }

    @StepDoc(order = 10, value = "Waits for its exit code. An exit that no step causes or checks is a warning.")
    @Then("within {limit} the process {process} exits with {int}")
    public void exitsWith(Duration limit, String name, int code) {
        ProcessChecks.exitCode(processes().named(name).group(), limit, is(code));
        processes().named(name).expectExit();
    }

    private static RunProcesses processes() {
        return RunProcesses.as(theOperator());
    }
}
