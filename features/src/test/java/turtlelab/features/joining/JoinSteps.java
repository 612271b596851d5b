package turtlelab.features.joining;

import static net.serenitybdd.screenplay.GivenWhenThen.seeThat;
import static org.hamcrest.Matchers.containsString;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import turtlelab.drivers.api.NodeSpec;

/** Steps for nodes that add themselves to a cluster. */
public final class JoinSteps {
    private static final String REFUSAL = "why joining was refused";

    @When("{turtle} joins by the strategy {string}")
    public void joins(NodeSpec turtle, String strategy) {
        theOperator().attemptsTo(JoinTheCluster.as(turtle, strategy));
    }

    @When("{turtle} tries to join a cluster of at most {int} by the strategy {string}")
    public void triesToJoin(NodeSpec turtle, int maxMembers, String strategy) {
        theOperator()
                .attemptsTo(JoinTheCluster.expectingRejection(turtle, strategy, maxMembers)
                        .remembering(REFUSAL));
    }

    @Then("joining is refused: {string}")
    public void isRefused(String reason) {
        theOperator().should(seeThat(REFUSAL, actor -> actor.recall(REFUSAL), containsString(reason)));
    }
}
