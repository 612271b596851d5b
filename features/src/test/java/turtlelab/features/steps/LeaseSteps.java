package turtlelab.features.steps;

import static net.serenitybdd.screenplay.GivenWhenThen.seeThat;
import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.List;
import net.serenitybdd.screenplay.Actor;
import turtlelab.features.questions.TheKeys;
import turtlelab.features.tasks.UseALease;

/** Steps for leases and their keys. */
public final class LeaseSteps {

    @Given("{client} has put {string} and {string} under a lease of {int} seconds")
    public void hasPutUnderALease(Actor client, String one, String other, int seconds) {
        client.attemptsTo(UseALease.of(Duration.ofSeconds(seconds), List.of(one, other)));
    }

    @When("{client} keeps the lease alive")
    public void keepsItAlive(Actor client) {
        client.attemptsTo(UseALease.keptAlive());
    }

    @When("{client} stops keeping it alive")
    public void stopsKeepingItAlive(Actor client) {
        client.attemptsTo(UseALease.abandoned());
    }

    @When("{client} gives the lease back")
    public void revokesIt(Actor client) {
        client.attemptsTo(UseALease.revoked());
    }

    @Then("for {int} seconds {string} and {string} stay")
    public void stay(int seconds, String one, String other) {
        var length = Duration.ofSeconds(seconds);
        theOperator().should(seeThat(TheKeys.stay(List.of(one, other), length), is(true)));
    }

    @Then("within {limit} {string} and {string} are gone together")
    public void areGone(Duration limit, String one, String other) {
        theOperator()
                .should(seeThat(TheKeys.disappearTogether(List.of(one, other), limit), is(true)));
    }
}
