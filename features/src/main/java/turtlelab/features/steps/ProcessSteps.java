package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import org.hamcrest.Matchers;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.abilities.RunCommands;
import turtlelab.features.process.ProcessGroup;
import turtlelab.labctl.lab.Signal;

/** Steps for a program that runs beside the scenario. */
@StepDoc("Background processes")
public final class ProcessSteps {
    private static final Duration STOP_TIMEOUT = TestTimeouts.ofSeconds(20);

    @StepDoc(
            order = 1,
            value = "Starts it like a command, with endpoints of its own, under a name of your choice."
                    + " It is killed at the end of the scenario.")
    @When("I start {string} as {process}")
    public void start(String script, String name) {
        commands().start(name, script);
        addToTimeline("started", name);
    }

    @StepDoc(order = 2, value = "SIGSTOP to the process and its children.")
    @When("the process {process} is paused")
    public void isPaused(String name) {
        commands().markFault();
        signal(name, Signal.STOP, "paused");
    }

    @StepDoc(order = 3, value = "SIGCONT.")
    @When("the process {process} is resumed")
    public void isResumed(String name) {
        signal(name, Signal.CONT, "resumed");
    }

    @StepDoc(order = 4, value = "SIGTERM; waits until it has exited.")
    @When("the process {process} is stopped")
    public void isStopped(String name) {
        var process = end(name, Signal.TERM, "stopped");
        process.signal(Signal.CONT);
        ProcessChecks.exitCode(process, STOP_TIMEOUT, Matchers.any(Integer.class));
    }

    @StepDoc(order = 5, value = "SIGKILL.")
    @When("the process {process} is killed")
    public void isKilled(String name) {
        end(name, Signal.KILL, "killed").close();
    }

    @StepDoc(order = 6, value = "Kills it if it runs, and starts its command again with empty output.")
    @When("the process {process} is restarted")
    public void isRestarted(String name) {
        commands().markFault();
        commands().restart(name);
        addToTimeline("restarted", name);
    }

    @StepDoc(order = 7, value = "It has not exited.")
    @Then("the process {process} is running")
    public void isRunning(String name) {
        ProcessChecks.isRunning(commands().named(name).group());
    }

    @StepDoc(order = 8, value = "Waits for its exit code. An exit that no step causes or checks is a warning.")
    @Then("within {limit} the process {process} exits with {int}")
    public void exitsWith(Duration limit, String name, int code) {
        ProcessChecks.exitCode(commands().named(name).group(), limit, is(code));
        commands().named(name).expectExit();
    }

    private static ProcessGroup end(String name, Signal signal, String event) {
        commands().markFault();
        signal(name, signal, event);
        commands().named(name).expectExit();
        return commands().named(name).group();
    }

    private static void signal(String name, Signal signal, String event) {
        var process = commands().named(name).group();
        ProcessChecks.isRunning(process);
        process.signal(signal);
        addToTimeline(event, name);
    }

    private static void addToTimeline(String event, String name) {
        theLab().timeline().add("%s: the process %s".formatted(event, name));
    }

    private static RunCommands commands() {
        return RunCommands.as(theOperator());
    }
}
