package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.Before;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.When;
import turtlelab.features.abilities.RunCommands;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.base.Skip;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.process.BackgroundProcess;
import turtlelab.features.review.Assessment;
import turtlelab.features.tasks.InjectFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.outage.OutageNotMetException;

/** Steps for the outages that every client of etcd must survive. Each ends once the process has met its outage. */
@StepDoc("Client outages")
public final class OutageSteps {
    private boolean isOptional;

    /** Under this tag, an outage that the process cannot meet skips the scenario. */
    @Before("@if-possible")
    public void makeOptional() {
        isOptional = true;
    }

    @StepDoc(
            order = 0,
            value = "During each later outage, labctl creates three keys there, from `outage-1` on,"
                    + " and updates two of its keys."
                    + " An outage of watches also deletes `outage-0`, which it has shown them.")
    @Given("the keys under {string} change during every outage")
    public void changeKeys(String prefix) {
        theLab().clients().changeDuringOutages(prefix);
    }

    @StepDoc(
            order = 1,
            value = "During each later outage, a few of these keys that the process watches or reads serializably get"
                    + " their present values again. If there is no such key, labctl invents one."
                    + " It also puts and deletes `labctl-unwatched`.")
    @Given("the keys under {string} are written again during every outage")
    public void rewriteKeys(String prefix) {
        theLab().clients().rewriteDuringOutages(prefix);
    }

    @StepDoc(
            order = 2,
            value = "Runs it once during each later outage, for keys whose values the process parses."
                    + " It must succeed within 60 seconds.")
    @Given("the command {string} runs during every outage")
    public void runCommand(String script) {
        var commands = RunCommands.as(theOperator());
        theLab().clients().runDuringOutages(it -> commands.requireSuccess(script, it, CommandSteps.TIMEOUT));
    }

    @StepDoc(
            order = 3,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "Cuts it off until 2 seconds after its leases have expired, and reconnects it."
                    + " It does not wait for a TTL above 10 minutes.")
    @When("the leases of the process {process} expire")
    public void expireLeases(String name) {
        inject(FaultKind.EXPIRE_LEASES, name);
    }

    @StepDoc(
            order = 4,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "It loses its connections with their undelivered events,"
                    + " and can reconnect after a key that it watches has changed.")
    @When("the watches of the process {process} break")
    public void breakWatches(String name) {
        inject(FaultKind.BREAK_WATCHES, name);
    }

    @StepDoc(
            order = 5,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "Its watches break, and break again between the confirmation of the new ones"
                    + " and their first events.")
    @When("the watches of the process {process} break twice")
    public void breakWatchesTwice(String name) {
        inject(FaultKind.BREAK_TWICE, name);
    }

    @StepDoc(
            order = 6,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "Its watches break, and the revisions that it missed are compacted.")
    @When("the watches of the process {process} fall behind a compaction")
    public void compactWatches(String name) {
        inject(FaultKind.COMPACT_WATCHES, name);
    }

    @StepDoc(
            order = 8,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "The member that serves it the changing keys, or else its watch or its latest request,"
                    + " loses its peers until healed.")
    @When("the member of the process {process} is isolated")
    public void isolateMember(String name) {
        inject(FaultKind.ISOLATE_MEMBER, name);
    }

    @StepDoc(
            order = 10,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "Its open connections carry nothing until healed, while new ones work.")
    @When("the connections of the process {process} go silent")
    public void silence(String name) {
        inject(FaultKind.SILENCE, name);
    }

    @StepDoc(
            order = 12,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "Its next write is applied, and that connection is reset in place of the response.")
    @When("a write of the process {process} loses its response")
    public void loseResponse(String name) {
        inject(FaultKind.LOSE_RESPONSE, name);
    }

    @StepDoc(
            order = 13,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "Only a write to a key with this prefix is affected.")
    @When("a write of the process {process} to {string} loses its response")
    public void loseResponseTo(String name, String prefix) {
        inject(describe(FaultKind.LOSE_RESPONSE, name).writingTo(prefix));
    }

    @StepDoc(
            order = 14,
            traits = StepDoc.Trait.CLIENT_OUTAGE,
            value = "Its token is refused, while its password still works."
                    + " Waits until it is refused or logs in again.")
    @When("the token of the process {process} becomes invalid")
    public void invalidateToken(String name) {
        inject(FaultKind.INVALIDATE_TOKEN, name);
    }

    private void inject(FaultKind outage, String name) {
        inject(describe(outage, name));
    }

    private static FaultSpec describe(FaultKind outage, String name) {
        var process = RunProcesses.as(theOperator()).named(name);
        ProcessChecks.isRunning(process.group());
        return FaultSpec.parse(outage.label() + " " + process.client());
    }

    private void inject(FaultSpec fault) {
        InjectFaults.skipUnlessPossible(theLab(), fault);
        if (isOptional) {
            injectIfPossible(fault);
        } else {
            theOperator().attemptsTo(InjectFaults.with(fault));
        }
    }

    /** A process that has exited meanwhile is left to the next step. */
    private static void injectIfPossible(FaultSpec fault) {
        var processes = RunProcesses.as(theOperator());
        processes.prepareFault(fault);
        try {
            Waits.run(() -> theLab().inject(fault));
        } catch (OutageNotMetException e) {
            if (processes.all().stream().allMatch(BackgroundProcess::isRunning)) {
                var reason = "the outage could not happen, since " + e.reason();
                ScenarioLabHolder.current().setAssessment(Assessment.notTested(reason, ""));
                throw Skip.because(reason);
            }
        }
        processes.requireNoBypass();
    }
}
