package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.GatewayCluster;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.tasks.ChangeMembers;
import turtlelab.features.tasks.InjectFaults;
import turtlelab.labctl.fault.model.FaultSpec;

/** Steps for membership changes. */
@StepDoc("Members")
public final class MemberSteps {

    @StepDoc(order = 1, value = "Adds a voter, which counts toward the quorum before it runs.")
    @When("the member {turtle} is added")
    public void isAdded(NodeSpec turtle) {
        change(ChangeMembers.byAdding(turtle));
    }

    @StepDoc(order = 2, value = "A learner does not count toward the quorum.")
    @When("{turtle} is added as a learner")
    public void isAddedAsALearner(NodeSpec turtle) {
        change(ChangeMembers.byAddingALearner(turtle));
    }

    @StepDoc(order = 3, value = "Creates and starts the node of an added member.")
    @When("the new member {turtle} is started")
    public void isStarted(NodeSpec turtle) {
        change(ChangeMembers.byStarting(turtle));
    }

    @StepDoc(order = 4, value = "Retries until it has caught up.")
    @When("the learner {turtle} is promoted")
    @And("the learner {turtle} gets its vote")
    public void isPromoted(NodeSpec turtle) {
        change(ChangeMembers.byPromoting(turtle));
    }

    @StepDoc(order = 5, value = "Removes the member, and deletes its node.")
    @When("the member {turtle} is removed")
    public void isRemoved(NodeSpec turtle) {
        change(ChangeMembers.byRemoving(turtle), ChangeMembers.byDeleting(turtle));
    }

    @StepDoc(order = 6, value = "Kills the node, and deletes its data.")
    @Given("{turtle} has lost its disk")
    public void hasLostItsDisk(NodeSpec turtle) {
        change(InjectFaults.with(FaultSpec.parse("kill " + turtle.name())), ChangeMembers.byWiping(turtle));
    }

    @StepDoc(order = 7, value = "Does not wait for it, since it may refuse to start.")
    @When("{turtle} is started with its old settings")
    @And("{turtle} is started as if nothing had happened")
    public void isLaunched(NodeSpec turtle) {
        change(ChangeMembers.byLaunching(turtle));
    }

    @StepDoc(order = 8, value = "Replaces a member whose node is down.")
    @When("{turtle} is removed, added again and started as a new member")
    public void isReplaced(NodeSpec turtle) {
        change(
                ChangeMembers.byForgetting(turtle),
                ChangeMembers.byRemoving(turtle),
                ChangeMembers.byAdding(turtle),
                ChangeMembers.byStarting(turtle));
    }

    @StepDoc(order = 9, value = "Does what `labctl add` does: it adds a learner, starts it and promotes it.")
    @When("labctl adds {turtle}")
    public void labctlAdds(NodeSpec turtle) {
        change(ChangeMembers.byLabctlAdd(turtle));
    }

    @StepDoc(order = 10, value = "Does what `labctl replace` does, and fails where that would refuse.")
    @When("labctl replaces {turtle}")
    public void labctlReplaces(NodeSpec turtle) {
        change(ChangeMembers.byLabctlReplace(turtle));
    }

    @StepDoc(order = 11, value = "Does what `labctl remove` does, and fails where that would refuse.")
    @When("labctl removes {turtle}")
    public void labctlRemoves(NodeSpec turtle) {
        change(ChangeMembers.byLabctlRemove(turtle));
    }

    @StepDoc(order = 12, value = "Counts the voters that have started at least once.")
    @Then("the cluster has {int} voting members")
    public void hasVoters(int count) {
        var members = theLab().operator().call(GatewayCluster::members);
        long voters =
                members.stream().filter(it -> it.started() && !it.learner()).count();
        Expect.that(theOperator(), Question.about("the number of voters").answeredBy(_ -> voters), is((long) count));
    }

    private static void change(Performable... tasks) {
        theLab().changeForGood("changing members");
        theOperator().attemptsTo(tasks);
    }
}
