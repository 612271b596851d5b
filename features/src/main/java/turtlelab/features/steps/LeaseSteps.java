package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.serenitybdd.screenplay.Actor;
import turtlelab.features.base.Waits;
import turtlelab.features.questions.TheKeys;
import turtlelab.features.tasks.UseALease;

/** Steps for leases and their keys. */
@StepDoc("Leases")
public final class LeaseSteps {

    @StepDoc(order = 1, value = "Grants a lease with this TTL, and attaches the key.")
    @Given("{client} has put {string} = {string} under a lease of {int} seconds")
    public void hasPutOneKey(Actor client, String key, String value, int seconds) {
        client.attemptsTo(UseALease.of(Duration.ofSeconds(seconds), Map.of(key, value)));
    }

    @StepDoc(order = 2, value = "Attaches two keys to one lease.")
    @Given("{client} has put {string} and {string} under a lease of {int} seconds")
    public void hasPutTwoKeys(Actor client, String one, String other, int seconds) {
        client.attemptsTo(UseALease.of(Duration.ofSeconds(seconds), Map.of(one, "here", other, "here")));
    }

    @StepDoc(order = 3, value = "Sends keepalives in the background.")
    @When("{client} keeps the lease alive")
    public void keepsItAlive(Actor client) {
        client.attemptsTo(UseALease.keptAlive());
    }

    @StepDoc(order = 4, value = "Ends the keepalives, so that the lease expires.")
    @When("{client} stops keeping it alive")
    public void stopsKeepingItAlive(Actor client) {
        client.attemptsTo(UseALease.abandoned());
    }

    @StepDoc(order = 5, value = "Revokes the client's latest lease.")
    @When("{client} revokes the lease")
    @And("{client} gives the lease back")
    public void revokesIt(Actor client) {
        client.attemptsTo(UseALease.revoked());
    }

    @StepDoc(order = 6, value = "Every read during this time finds both keys, and at least one succeeds.")
    @Then("for {duration} {string} and {string} exist")
    @And("for {duration} {string} and {string} stay")
    public void exist(Duration length, String one, String other) {
        Expect.that(theOperator(), TheKeys.stay(List.of(one, other), length), is(true));
    }

    @StepDoc(order = 7, value = "Both keys have existed and are deleted, and no read finds only one.")
    @Then("within {limit} {string} and {string} are gone together")
    public void areGone(Duration limit, String one, String other) {
        var keys = List.of(one, other);
        Waits.inTime(limit, () -> Expect.that(theOperator(), TheKeys.disappearTogether(keys, limit), is(true)));
        Expect.that(theOperator(), TheKeys.haveExisted(keys), is(true));
    }
}
