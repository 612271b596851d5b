package turtlelab.features.steps;

import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.questions.TheLockHolder;
import turtlelab.features.tasks.UseALock;

/** Steps for acquiring and waiting for locks. */
@StepDoc("Locks")
public final class LockSteps {
    private static final Duration SOON = TestTimeouts.ofSeconds(15);

    @StepDoc(order = 1, value = "Requests the lock, and waits until the client holds it.")
    @Given("{client} holds the lock {string}")
    public void holds(Actor client, String name) {
        client.attemptsTo(UseALock.requested(name));
        holdsWithin(SOON, client);
    }

    @StepDoc(order = 2, value = "The same from a process that can crash.")
    @Given("{client} holds the lock {string} with a TTL of {int} seconds")
    @And("{client} holds the lock {string} and would be missed after {int} seconds")
    public void holdsWithTtl(Actor client, String name, int seconds) {
        client.attemptsTo(UseALock.requestedByChildProcess(name, Duration.ofSeconds(seconds)));
        holdsWithin(SOON, client);
    }

    @StepDoc(order = 3, value = "Requests the lock in the background.")
    @When("{client} requests the lock {string}")
    @And("{client} asks for the lock {string}")
    public void requests(Actor client, String name) {
        client.attemptsTo(UseALock.requested(name));
    }

    @StepDoc(order = 4, value = "The same, but returns only once the request is queued.")
    @Given("{client} waits for the lock {string}")
    public void waitsFor(Actor client, String name) {
        long before = TheLockHolder.queueLength(name).answeredBy(client);
        client.attemptsTo(UseALock.requested(name));
        Expect.within(SOON, client, TheLockHolder.queueLength(name), greaterThan(before));
    }

    @StepDoc(order = 5, value = "Unlocks.")
    @When("{client} releases the lock")
    @And("{client} gives the lock back")
    public void releases(Actor client) {
        client.attemptsTo(UseALock.released());
    }

    @StepDoc(order = 6, value = "Kills a client that holds a lock with a TTL, so that its lease must expire.")
    @When("{client} crashes")
    @And("{client} dies")
    public void crashes(Actor client) {
        client.attemptsTo(UseALock.requesterKilled());
    }

    @StepDoc(order = 7, value = "Mutual exclusion: the client keeps waiting.")
    @Then("for {duration} {client} does not acquire the lock")
    @And("for {duration} {client} does not get it")
    public void doesNotAcquireIt(Duration length, Actor client) {
        Expect.that(client, TheLockHolder.isMeWithin(length), is(false));
    }

    @StepDoc(order = 8, value = "The client's request has been granted, and its key still exists.")
    @Then("within {limit} {client} holds the lock")
    public void holdsWithin(Duration limit, Actor client) {
        Expect.within(limit, client, TheLockHolder.isMe(), is(true));
    }
}
