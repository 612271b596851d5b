package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.List;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.tasks.InjectFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;

/** Steps that inject faults between one background process and a healthy cluster. */
@StepDoc("Faults on a process's connections")
public final class ConnectionSteps {
    @StepDoc(order = 1, value = "Nothing passes in either direction, and its connections stay open.")
    @When("the process {process} is cut off from {target}")
    public void isCutOff(String name, String target) {
        inject("partition %s / " + target, name);
    }

    @StepDoc(order = 2, value = "Only its requests are held back.")
    @When("the process {process} cannot send to {target}")
    public void cannotSend(String name, String target) {
        inject("partition %s / " + target + ", one-way out", name);
    }

    @StepDoc(order = 3, value = "Its requests are applied, but responses and events are held back.")
    @When("the process {process} cannot receive from {target}")
    public void cannotReceive(String name, String target) {
        inject("partition %s / " + target + ", one-way in", name);
    }

    @StepDoc(order = 4, value = "In each direction, so a round trip takes twice as long.")
    @When("the process {process} is delayed by {duration}")
    public void isDelayed(String name, Duration delay) {
        inject("delay %s " + delay.toMillis() + "ms", name);
    }

    @StepDoc(order = 5, value = "For each node and direction.")
    @When("the process {process} is throttled to {int} bytes per second")
    public void isThrottled(String name, int rate) {
        inject("bandwidth %s " + rate, name);
    }

    @StepDoc(order = 6, value = "Resets them one time. The process can reconnect immediately.")
    @When("the connections of the process {process} are reset")
    public void areReset(String name) throws InterruptedException {
        inject("reset %s, every 1h", name);
        theLab().heal(faultsOf(name).stream()
                .filter(it -> it.kind() == FaultKind.RESET)
                .toList());
    }

    @StepDoc(order = 7, value = "Heals these faults. What was held back is delivered.")
    @When("the process {process} is reconnected")
    public void isReconnected(String name) throws InterruptedException {
        RunProcesses.as(theOperator()).requireNoBypass();
        theLab().heal(faultsOf(name));
    }

    private static void inject(String format, String name) {
        var process = RunProcesses.as(theOperator()).named(name);
        ProcessChecks.isRunning(process.group());
        theOperator().attemptsTo(InjectFaults.with(FaultSpec.parse(format.formatted(process.client()))));
    }

    private static List<Fault> faultsOf(String name) {
        return theLab().faultsOf(RunProcesses.as(theOperator()).named(name).client());
    }
}
