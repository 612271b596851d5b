package turtlelab.features.steps;

import static net.serenitybdd.screenplay.EventualConsequence.eventually;
import static net.serenitybdd.screenplay.GivenWhenThen.seeThat;
import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.serenitybdd.screenplay.Actor;
import org.junit.jupiter.api.Assumptions;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.fixture.LabSlot;
import turtlelab.features.questions.TheHealth;
import turtlelab.features.questions.TheLeader;
import turtlelab.features.tasks.BreakTheLab;
import turtlelab.features.tasks.ReadAcrossAPause;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.status.NodeHealth;

/** Steps that inject and heal faults. */
public final class FaultSteps {

    private Optional<NodeSpec> oldLeader = Optional.empty();

    @When("{turtle} is killed")
    public void isKilled(NodeSpec turtle) {
        theOperator().attemptsTo(BreakTheLab.byKilling(List.of(turtle)));
    }

    @When("{turtle} and {turtle} are killed")
    public void areKilled(NodeSpec one, NodeSpec other) {
        theOperator().attemptsTo(BreakTheLab.byKilling(List.of(one, other)));
    }

    @When("every turtle is killed")
    public void allAreKilled() {
        theOperator().attemptsTo(BreakTheLab.byKilling(LabSlot.currentSlot().lab().turtles()));
    }

    @When("the leader is killed")
    public void theLeaderIsKilled() {
        theOperator().attemptsTo(BreakTheLab.byKilling(List.of(theLeader())));
    }

    @When("the leader is paused")
    public void theLeaderIsPaused() {
        theOperator().attemptsTo(BreakTheLab.byPausing(theLeader()));
    }

    @When("{client} asks the paused leader for {string}, which then goes on")
    public void readsAcrossThePause(Actor client, String key) {
        client.attemptsTo(ReadAcrossAPause.of(key, lostLeader()));
    }

    /**
     * Skips the scenario, with labctl's reason, if the driver or engine does not support the fault.
     */
    @When("the fault {string} is injected")
    @When("the fault {string} strikes")
    public void isInjected(String fault) {
        var lab = LabSlot.currentSlot().lab();
        var objection = new SupportedFaults(lab.live()).unsupportedReason(FaultSpec.parse(fault));
        Assumptions.assumeTrue(objection.isEmpty(), () -> "skipped: " + objection.orElse(""));
        oldLeader = TheLeader.of(lab);
        theOperator().attemptsTo(BreakTheLab.with(fault));
    }

    @Then("within {limit} the old leader has stepped down")
    public void hasSteppedDown(Duration limit) {
        theOperator()
                .should(
                        eventually(seeThat(TheHealth.of(lostLeader()), is(NodeHealth.UNHEALTHY)))
                                .waitingForNoLongerThan(limit.toMillis())
                                .milliseconds());
    }

    @When("the lab is healed")
    public void isHealed() {
        theOperator().attemptsTo(BreakTheLab.healAll());
    }

    @Then("within {limit} the others agree on a new leader")
    public void agreeOnANewLeader(Duration limit) {
        theOperator()
                .should(
                        eventually(seeThat(TheLeader.isAgreedOnWithout(lostLeader()), is(true)))
                                .waitingForNoLongerThan(limit.toMillis())
                                .milliseconds());
    }

    private NodeSpec theLeader() {
        oldLeader = TheLeader.of(LabSlot.currentSlot().lab());
        return lostLeader();
    }

    private NodeSpec lostLeader() {
        return oldLeader.orElseThrow(() -> new AssertionError("there was no leader to lose"));
    }
}
