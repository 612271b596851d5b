package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.base.Skip;
import turtlelab.features.base.Waits;
import turtlelab.features.questions.TheV2Key;
import turtlelab.features.tasks.V2Tasks;

/** Steps for keys of the v2 API, which v3 steps do not see. */
@StepDoc("Keys of the v2 API")
public final class V2Steps {

    @StepDoc(order = 1, value = "v2 keys are separate from v3 keys.")
    @When("{client} sets the v2 key {string} = {string} at {turtle}")
    @And("{client} has set {string} = {string} at {turtle}")
    @And("{client} sets {string} = {string} at {turtle}")
    public void sets(Actor client, String key, String value, NodeSpec turtle) {
        write(client, V2Tasks.set(key, value, turtle));
        gotOutcome(client, "done");
    }

    @StepDoc(order = 2, value = "With a TTL.")
    @When("{client} sets the v2 key {string} = {string} for {int} second(s) at {turtle}")
    @And("{client} has set {string} = {string} for {int} second(s) at {turtle}")
    public void setsFor(Actor client, String key, String value, int seconds, NodeSpec turtle) {
        write(client, V2Tasks.setFor(seconds, key, value, turtle));
        gotOutcome(client, "done");
    }

    @StepDoc(order = 3, value = "Compare-and-swap, from the first value to the second.")
    @When("{client} swaps {string} for {string} in the v2 key {string} at {turtle}")
    @And("{client} replaces {string} by {string} in {string} at {turtle}")
    public void swaps(Actor client, String old, String value, String key, NodeSpec turtle) {
        write(client, V2Tasks.replace(old, value, key, turtle));
    }

    @StepDoc(order = 4, value = "Creates an in-order key.")
    @When("{client} adds {string} to the v2 directory {string} at {turtle}")
    @And("{client} adds {string} to {string} at {turtle}")
    public void adds(Actor client, String value, String directory, NodeSpec turtle) {
        write(client, V2Tasks.add(value, directory, turtle));
        gotOutcome(client, "done");
    }

    @StepDoc(order = 5, value = "Only an empty one is removed.")
    @When("{client} removes the v2 directory {string} at {turtle}")
    @And("{client} removes the directory {string} at {turtle}")
    public void removesDirectory(Actor client, String key, NodeSpec turtle) {
        write(client, V2Tasks.removeDirectory(key, turtle));
    }

    @StepDoc(order = 6, value = "With everything in it.")
    @When("{client} removes the v2 directory {string} recursively at {turtle}")
    @And("{client} removes {string} with all below it at {turtle}")
    public void removesAll(Actor client, String key, NodeSpec turtle) {
        write(client, V2Tasks.removeAll(key, turtle));
    }

    @StepDoc(order = 7, value = "Waits for its next change.")
    @When("{client} watches the v2 key {string} at {turtle}")
    @And("{client} begins to wait for {string} at {turtle}")
    public void watches(Actor client, String key, NodeSpec turtle) {
        skipWithoutV2();
        client.attemptsTo(V2Tasks.await(key, turtle));
    }

    @StepDoc(order = 8, value = "A watch from a past index.")
    @When("{client} asks {turtle} for the last change of the v2 key {string}")
    @And("{client} asks {turtle} for the change of {string} that was missed")
    public void asksForTheLastChange(Actor client, NodeSpec turtle, String key) {
        skipWithoutV2();
        client.attemptsTo(V2Tasks.askForTheLastChange(key, turtle));
    }

    @StepDoc(order = 9, value = "The value of the watch's event.")
    @Then("within {limit} the v2 watch of {client} returns {string}")
    @And("within {limit} {client} hears {string}")
    public void receives(Duration limit, Actor client, String value) {
        Waits.inTime(limit, () -> Expect.that(client, TheV2Key.watchedWithin(limit), is(value)));
    }

    @StepDoc(order = 10, value = "\"done\", or the error's message.")
    @Then("the v2 response to {client} is {string}")
    @And("{client} was told {string}")
    public void gotOutcome(Actor client, String outcome) {
        Expect.that(client, TheV2Key.lastOutcome(), is(outcome));
    }

    @StepDoc(order = 11, value = "By a quorum read.")
    @Then("within {limit} {client} finds no v2 key {string} at {turtle}")
    @And("within {limit} {client} finds no {string} at {turtle}")
    public void findsNothing(Duration limit, Actor client, String key, NodeSpec turtle) {
        skipWithoutV2();
        Expect.within(limit, client, TheV2Key.exists(key, turtle), is(false));
    }

    @StepDoc(order = 12, value = "The values in key order, separated by a comma and a space.")
    @Then("{client} lists {string} in the v2 directory {string} at {turtle}")
    @And("{client} lists {string} in {string} at {turtle}")
    public void lists(Actor client, String values, String directory, NodeSpec turtle) {
        skipWithoutV2();
        Expect.that(client, TheV2Key.listing(directory, turtle), is(values));
    }

    private static void write(Actor client, Performable task) {
        skipWithoutV2();
        theLab().changeForGood("writing v2 keys");
        client.attemptsTo(task);
    }

    static void skipWithoutV2() {
        var reason = theLab().live().engine().explainMissingV2();
        if (reason.isPresent()) {
            throw Skip.because(reason.get());
        }
    }
}
