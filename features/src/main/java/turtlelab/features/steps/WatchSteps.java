package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.questions.TheWatchEvents;
import turtlelab.features.tasks.WatchKeys;

/** Steps for watches and their events. */
@StepDoc("Watches")
public final class WatchSteps {

    @StepDoc(order = 1, value = "Starts a prefix watch, which resumes at another node if its own fails.")
    @Given("{client} watches everything under {string}")
    public void watches(Actor client, String prefix) {
        client.attemptsTo(WatchKeys.fromNow(prefix));
    }

    @StepDoc(order = 2, value = "The same, beginning at this node.")
    @Given("{client} watches everything under {string} at {turtle}")
    @And("{client} watches everything under {string} at {turtle}, or elsewhere when it is lost")
    public void watchesAt(Actor client, String prefix, NodeSpec turtle) {
        UseATerminal.as(client).prefer(turtle);
        client.attemptsTo(WatchKeys.fromNow(prefix));
    }

    @StepDoc(order = 3, value = "Starts a watch at a past revision.")
    @When("{client} watches everything under {string} from the start of the scenario")
    @And("{client} watches everything under {string} from before that")
    public void watchesFromThePast(Actor client, String prefix) {
        client.attemptsTo(WatchKeys.fromTheScenarioStart(prefix));
    }

    @StepDoc(order = 4, value = "Drops all revisions before the current one.")
    @When("the history is compacted")
    @And("the past is compacted")
    public void isCompacted() {
        theLab().changeForGood("compacting");
        theOperator().attemptsTo(WatchKeys.compactHistory());
    }

    @StepDoc(
            order = 5,
            value = "The watch has delivered one event for each put since its first revision."
                    + " Do not use this step for keys that were deleted.")
    @Then("within {limit} {client} has received every put under {string}, once and in order")
    @And("within {limit} {client} has been told all changes under {string}, each once and in order")
    public void receivesAllEvents(Duration limit, Actor client, String prefix) {
        Expect.within(limit, client, TheWatchEvents.areAllReceived(prefix), is(true));
    }

    @StepDoc(order = 6, value = "The watch began before the oldest revision that is kept.")
    @Then("within {limit} the watch of {client} fails because of compaction")
    @And("within {limit} {client} is told that the past has been compacted")
    public void receivesCompactionError(Duration limit, Actor client) {
        Expect.within(limit, client, TheWatchEvents.areCompacted(), is(true));
    }
}
