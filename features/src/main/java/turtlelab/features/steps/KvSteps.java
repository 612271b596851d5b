package turtlelab.features.steps;

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.List;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.RangeQuery;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.features.questions.TheKeyValue;
import turtlelab.features.tasks.PutValue;

/** Steps for keys and their guarantees. */
@StepDoc("Keys")
public final class KvSteps {

    @StepDoc(
            order = 1,
            value = "Puts at any node, and retries for 10 seconds until it is acknowledged.")
    @Given("{client} has put {string} = {string}")
    @When("{client} puts {string} = {string}")
    public void puts(Actor client, String key, String value) {
        client.attemptsTo(new PutValue(key, value).within(ClusterRequests.TIMEOUT));
    }

    @StepDoc(order = 2, value = "Puts `key-1` = `value-1`, and so on.")
    @Given("{client} has put {int} keys")
    public void putsKeys(Actor client, int count) {
        putsKeysUnder(client, count, "key-");
    }

    @StepDoc(order = 3, value = "The same with the prefix in place of `key-`.")
    @Given("{client} has put {int} keys under {string}")
    @When("{client} puts {int} keys under {string}")
    public void putsKeysUnder(Actor client, int count, String prefix) {
        for (int i = 1; i <= count; i++) {
            puts(client, prefix + i, "value-" + i);
        }
    }

    @StepDoc(order = 4, value = "Deletes one key.")
    @When("{client} deletes {string}")
    public void deletes(Actor client, String key) {
        client.attemptsTo(PutValue.delete(key));
    }

    @StepDoc(order = 5, value = "Sends one put to one node. The step passes whatever the outcome.")
    @When("{client} tries to put {string} = {string} at {turtle}")
    public void triesToPut(Actor client, String key, String value, NodeSpec turtle) {
        client.attemptsTo(new PutValue(key, value).at(turtle));
    }

    @StepDoc(
            order = 6,
            value = "No put of this key by the client was acknowledged. It may still be applied.")
    @Then("{string} was not acknowledged to {client}")
    public void wasNotAcknowledged(String key, Actor client) {
        Expect.that(
                client,
                Question.about("whether a put was acknowledged")
                        .answeredBy(it -> UseTheApi.as(it).acknowledged().containsKey(key)),
                is(false));
    }

    @StepDoc(order = 7, value = "The cluster accepts writes.")
    @Then("within {limit} a put of {string} = {string} by {client} is acknowledged")
    public void isAcknowledged(Duration limit, String key, String value, Actor client) {
        client.attemptsTo(new PutValue(key, value).within(limit));
    }

    @StepDoc(
            order = 8,
            value = "A linearizable read, at any node that can serve it within 10 seconds.")
    @Then("{client} reads {string} = {string}")
    public void reads(Actor client, String key, String value) {
        Expect.that(client, TheKeyValue.of(key), is(value));
    }

    @StepDoc(order = 9, value = "The key does not exist.")
    @Then("{client} reads no {string}")
    public void readsNothing(Actor client, String key) {
        Expect.that(client, TheKeyValue.of(key), is(TheKeyValue.MISSING));
    }

    @StepDoc(order = 10, value = "Repeats the read until it returns the value.")
    @Then("within {limit} {client} reads {string} = {string}")
    public void eventuallyReads(Duration limit, Actor client, String key, String value) {
        Expect.within(limit, client, TheKeyValue.of(key), is(value));
    }

    @StepDoc(order = 11, value = "Repeats the read until the key is gone.")
    @Then("within {limit} {client} reads no {string}")
    public void eventuallyReadsNothing(Duration limit, Actor client, String key) {
        Expect.within(limit, client, TheKeyValue.of(key), is(TheKeyValue.MISSING));
    }

    @StepDoc(order = 12, value = "One linearizable read at one node.")
    @Then("{client} reads {string} = {string} at {turtle}")
    public void readsAt(Actor client, String key, String value, NodeSpec turtle) {
        Expect.that(client, TheKeyValue.at(turtle, RangeQuery.of(key)), is(value));
    }

    @StepDoc(order = 13, value = "Repeats the read at one node.")
    @Then("within {limit} {client} reads {string} = {string} at {turtle}")
    public void eventuallyReadsAt(
            Duration limit, Actor client, String key, String value, NodeSpec turtle) {
        Expect.within(limit, client, TheKeyValue.at(turtle, RangeQuery.of(key)), is(value));
    }

    @StepDoc(order = 14, value = "A serializable read needs no quorum, and may be stale.")
    @Then("a serializable read by {client} at {turtle} returns {string} = {string}")
    @And("{client} still reads what {turtle} has stored of {string}: {string}")
    public void readsSerializably(Actor client, NodeSpec turtle, String key, String value) {
        Expect.that(client, TheKeyValue.at(turtle, RangeQuery.of(key).serializable()), is(value));
    }

    @StepDoc(order = 15, value = "No acknowledged write of the client is lost.")
    @Then("within {limit} everything that {client} put is readable at every turtle")
    public void nothingIsLost(Duration limit, Actor client) {
        Expect.within(limit, client, TheKeyValue.lostFrom(theLab().turtles()), is(empty()));
    }

    @StepDoc(order = 16, value = "The same at one node.")
    @Then("within {limit} everything that {client} put is readable at {turtle}")
    public void nothingIsLostAt(Duration limit, Actor client, NodeSpec turtle) {
        Expect.within(limit, client, TheKeyValue.lostFrom(List.of(turtle)), is(empty()));
    }
}
