package turtlelab.features.steps;

import static net.serenitybdd.screenplay.EventualConsequence.eventually;
import static net.serenitybdd.screenplay.GivenWhenThen.seeThat;
import static org.hamcrest.Matchers.is;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import turtlelab.features.fixture.ScenarioTimeouts;
import turtlelab.features.questions.TheLockHolder;
import turtlelab.features.questions.TheLockQueue;
import turtlelab.features.tasks.UseALock;

/** Steps for acquiring and waiting for locks. */
public final class LockSteps {

    private static final Duration SOON = ScenarioTimeouts.ofSeconds(15);

    @Given("{client} holds the lock {string}")
    public void holds(Actor client, String name) {
        client.attemptsTo(UseALock.requested(name));
        holdsWithin(SOON, client);
    }

    @Given("{client} holds the lock {string} and would be missed after {int} seconds")
    public void holdsWithTtl(Actor client, String name, int seconds) {
        client.attemptsTo(UseALock.requestedByChildProcess(name, Duration.ofSeconds(seconds)));
        holdsWithin(SOON, client);
    }

    @When("{client} asks for the lock {string}")
    public void requests(Actor client, String name) {
        client.attemptsTo(UseALock.requested(name));
    }

    /** Returns once the request is queued, so later steps affect a waiting client. */
    @Given("{client} waits for the lock {string}")
    public void waitsFor(Actor client, String name) {
        client.attemptsTo(UseALock.requested(name));
        client.should(
                eventually(seeThat(TheLockQueue.at(name), is(2L)))
                        .waitingForNoLongerThan(SOON.toMillis())
                        .milliseconds());
    }

    @When("{client} gives the lock back")
    public void releases(Actor client) {
        client.attemptsTo(UseALock.released());
    }

    @When("{client} dies")
    public void dies(Actor client) {
        client.attemptsTo(UseALock.requesterKilled());
    }

    @Then("for {int} seconds {client} does not get it")
    public void doesNotGetIt(int seconds, Actor client) {
        var length = Duration.ofSeconds(seconds);
        client.should(seeThat(TheLockHolder.isNotMeFor(length), is(true)));
    }

    @Then("within {limit} {client} holds the lock")
    public void holdsWithin(Duration limit, Actor client) {
        client.should(
                eventually(seeThat(TheLockHolder.isMe(), is(true)))
                        .waitingForNoLongerThan(limit.toMillis())
                        .milliseconds());
    }
}
