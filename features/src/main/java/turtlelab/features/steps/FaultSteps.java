package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.features.questions.TheHealth;
import turtlelab.features.questions.TheLeader;
import turtlelab.features.tasks.InjectFaults;
import turtlelab.features.tasks.ReadFromPausedNode;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.status.NodeHealth;

/** Steps that inject and heal faults. */
@StepDoc("Faults")
public final class FaultSteps {
    private Optional<NodeSpec> oldLeader = Optional.empty();

    @StepDoc(
            order = 1,
            traits = StepDoc.Trait.TAKES_FAULT,
            value = "Any fault in the syntax of `labctl fault add`, such as \"isolate leader\" or \"delay all 100ms,"
                    + " for 5s\". The scenario is skipped if the lab does not support it.")
    @When("the fault {string} is injected")
    @And("the fault {string} strikes")
    public void isInjected(String text) {
        oldLeader = TheLeader.of(theLab());
        inject(text);
    }

    @StepDoc(order = 2, value = "SIGKILL.")
    @When("{turtle} is killed")
    public void isKilled(NodeSpec turtle) {
        noteLeader(List.of(turtle));
        inject("kill " + turtle.name());
    }

    @StepDoc(order = 3, value = "Both at once.")
    @When("{turtle} and {turtle} are killed")
    public void areKilled(NodeSpec one, NodeSpec other) {
        noteLeader(List.of(one, other));
        inject("kill %s,%s".formatted(one.name(), other.name()));
    }

    @StepDoc(order = 4, value = "All at once.")
    @When("every turtle is killed")
    public void allAreKilled() {
        noteLeader(theLab().turtles());
        inject("kill all");
    }

    @StepDoc(order = 5, value = "Waits for a leader first.")
    @When("the leader is killed")
    public void theLeaderIsKilled() {
        inject("kill " + rememberLeader().name());
    }

    @StepDoc(order = 6, value = "A running voter that does not lead.")
    @When("a follower is killed")
    public void aFollowerIsKilled() {
        noteLeader(List.of());
        inject("kill follower");
    }

    @StepDoc(order = 7, value = "SIGSTOP, like a long GC pause.")
    @When("{turtle} is paused")
    public void isPaused(NodeSpec turtle) {
        noteLeader(List.of(turtle));
        inject("pause " + turtle.name());
    }

    @StepDoc(order = 8, value = "Waits for a leader first.")
    @When("the leader is paused")
    public void theLeaderIsPaused() {
        inject("pause " + rememberLeader().name());
    }

    @StepDoc(order = 9, value = "SIGCONT.")
    @When("{turtle} is resumed")
    public void isResumed(NodeSpec turtle) {
        theOperator().attemptsTo(InjectFaults.byResuming(turtle));
    }

    @StepDoc(order = 10, value = "SIGTERM; waits until it has exited.")
    @When("{turtle} is stopped")
    public void isStopped(NodeSpec turtle) {
        noteLeader(List.of(turtle));
        RunProcesses.as(theOperator()).markFault();
        theOperator().attemptsTo(InjectFaults.byStopping(turtle));
    }

    @StepDoc(order = 11, value = "Stops it gracefully if it runs, starts it, and waits until it is healthy.")
    @When("{turtle} is restarted")
    public void isRestarted(NodeSpec turtle) {
        noteLeader(List.of(turtle));
        RunProcesses.as(theOperator()).markFault();
        theOperator().attemptsTo(InjectFaults.byStopping(turtle), InjectFaults.byStarting(turtle));
    }

    @StepDoc(order = 12, value = "Heals the scenario's faults, and waits until every node is healthy.")
    @When("the lab is healed")
    public void isHealed() {
        RunProcesses.as(theOperator()).requireNoBypass();
        theOperator().attemptsTo(InjectFaults.healAll());
    }

    @StepDoc(
            order = 13,
            value = "The old leader is the node that led before the latest step that acted on the leader"
                    + " or injected a named fault. Without such a step,"
                    + " it is the node that led before the first step that acted on a node.")
    @Then("within {limit} the others agree on a new leader")
    public void agreeOnANewLeader(Duration limit) {
        Expect.within(limit, theOperator(), TheLeader.isAgreedOnWithout(oldLeader()), is(true));
    }

    @StepDoc(order = 14, value = "It responds, but cannot serve a linearizable read.")
    @Then("within {limit} the old leader has stepped down")
    public void hasSteppedDown(Duration limit) {
        Expect.within(limit, theOperator(), TheHealth.of(oldLeader()), is(NodeHealth.UNHEALTHY));
    }

    @StepDoc(order = 15, value = "Sends a linearizable read, and resumes the node while the request is queued.")
    @When("{client} reads {string} at the paused leader, which then resumes")
    @And("{client} asks the paused leader for {string}, which then goes on")
    public void readsAcrossThePause(Actor client, String key) {
        client.attemptsTo(ReadFromPausedNode.of(key, oldLeader()));
    }

    @StepDoc(order = 16, value = "The client's latest read failed, or returned another value.")
    @Then("the read of {client} did not return {string}")
    @And("the answer that {client} got is not {string}")
    public void didNotReturn(Actor client, String value) {
        Expect.that(
                client,
                Question.about("the value that was read")
                        .answeredBy(it -> UseTheApi.as(it).lastRead()),
                not(value));
    }

    private static void inject(String text) {
        var fault = FaultSpec.parse(text);
        InjectFaults.skipUnlessPossible(theLab(), fault);
        theOperator().attemptsTo(InjectFaults.with(fault));
    }

    /** A fault on other nodes does not replace an old leader that an earlier step has noted. */
    private void noteLeader(List<NodeSpec> targets) {
        var leader = TheLeader.of(theLab());
        if (oldLeader.isEmpty() || leader.filter(targets::contains).isPresent()) {
            oldLeader = leader;
        }
    }

    private NodeSpec rememberLeader() {
        var _ = Waits.until(ClusterRequests.TIMEOUT, () -> {
            oldLeader = TheLeader.of(theLab());
            return oldLeader.isPresent();
        });
        return oldLeader();
    }

    private NodeSpec oldLeader() {
        return oldLeader.orElseThrow(
                () -> new AssertionError("no earlier step has injected a fault while the cluster had a leader"));
    }
}
