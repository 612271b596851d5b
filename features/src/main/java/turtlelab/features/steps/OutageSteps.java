package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.ArrayList;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.features.tasks.InjectFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.traffic.TrafficEvent;

/** Steps for the outages that every client of etcd must survive. Each ends once the process has met its outage. */
@StepDoc("Client outages")
public final class OutageSteps {
    @StepDoc(
            order = 0,
            value = "During each later outage, labctl creates three keys there, from `outage-1` on,"
                    + " and updates two of its keys.")
    @Given("the keys under {string} change during every outage")
    public void changeKeys(String prefix) {
        theLab().clients().changeDuringOutages(prefix);
    }

    @StepDoc(
            order = 1,
            value = "Cuts it off until 2 seconds after its leases have expired, and reconnects it."
                    + " A TTL may be up to 10 minutes.")
    @When("the leases of the process {process} expire")
    public void expireLeases(String name) {
        inject(FaultKind.EXPIRE_LEASES, name);
    }

    @StepDoc(
            order = 2,
            value = "It loses its connections with their undelivered events,"
                    + " and can reconnect after a key that it watches has changed.")
    @When("the watches of the process {process} break")
    public void breakWatches(String name) {
        inject(FaultKind.BREAK_WATCHES, name);
    }

    @StepDoc(order = 3, value = "The same, and the revisions that it missed are compacted.")
    @When("the watches of the process {process} fall behind a compaction")
    public void compactWatches(String name) {
        inject(FaultKind.COMPACT_WATCHES, name);
    }

    @StepDoc(
            order = 4,
            value = "The member that serves its watch, or else its latest request, loses its peers until healed.")
    @When("the member of the process {process} is isolated")
    public void isolateMember(String name) {
        inject(FaultKind.ISOLATE_MEMBER, name);
    }

    @StepDoc(order = 5, value = "Its open connections carry nothing until healed, while new ones work.")
    @When("the connections of the process {process} go silent")
    public void silence(String name) {
        inject(FaultKind.SILENCE, name);
    }

    @StepDoc(order = 6, value = "Its next write is applied, and that connection is reset in place of the response.")
    @When("a write of the process {process} loses its response")
    public void loseResponse(String name) {
        inject(FaultKind.LOSE_RESPONSE, name);
    }

    @StepDoc(
            order = 7,
            value = "Its token is refused, while its password still works."
                    + " Waits until it is refused or logs in again.")
    @When("the token of the process {process} becomes invalid")
    public void invalidateToken(String name) {
        inject(FaultKind.INVALIDATE_TOKEN, name);
    }

    @StepDoc(
            order = 8,
            value = "Each value that these keys have when the step begins is in the output of its current run."
                    + " There must be such a key.")
    @Then("within {limit} the process {process} prints every value under {string}")
    public void printsEveryValue(Duration limit, String name, String prefix) {
        var output = RunProcesses.as(theOperator()).named(name).group().outputView();
        var missing = new ArrayList<>(ClusterRequests.expect(theLab().operator()
                .race(ClusterRequests.TIMEOUT, node -> node.call(it -> it.keys().under(prefix)))));
        missing.removeIf(it -> it.value().isEmpty());
        int count = missing.size();
        if (count == 0) {
            throw new AssertionError(
                    "no key under \"%s\" has a value, so this step would check nothing".formatted(prefix));
        }
        Waits.inTime(limit, () -> {
            boolean hasAll = Waits.until(limit, () -> {
                var text = output.text();
                missing.removeIf(it -> text.contains(it.value()));
                return missing.isEmpty();
            });
            if (!hasAll) {
                var first = missing.getFirst();
                throw output.failure("the output lacks %d of %d values, such as %s of %s"
                        .formatted(missing.size(), count, TrafficEvent.quoteValue(first.value()), first.key()));
            }
        });
    }

    private static void inject(FaultKind outage, String name) {
        var process = RunProcesses.as(theOperator()).named(name);
        ProcessChecks.isRunning(process.group());
        var fault = FaultSpec.parse(outage.label() + " " + process.client());
        InjectFaults.skipUnlessPossible(theLab(), fault);
        theOperator().attemptsTo(InjectFaults.with(fault));
    }
}
