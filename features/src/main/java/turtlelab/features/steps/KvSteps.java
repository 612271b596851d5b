package turtlelab.features.steps;

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theWarnings;

import io.cucumber.datatable.DataTable;
import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.RangeQuery;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.features.questions.TheKeyValue;
import turtlelab.features.questions.TheKeys;
import turtlelab.features.questions.TheWrites;
import turtlelab.features.tasks.PutValue;

/** Steps for keys and their guarantees. */
@StepDoc("Keys")
public final class KvSteps {

    @StepDoc(order = 1, value = "Puts at any node, and retries for 10 seconds until it is acknowledged.")
    @Given("{client} has put {string} = {string}")
    @When("{client} puts {string} = {string}")
    public void puts(Actor client, String key, String value) {
        client.attemptsTo(new PutValue(key, value).anywhere());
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
            value = "The client has sent puts of this key, and none was acknowledged. They may still be applied.")
    @Then("{string} was not acknowledged to {client}")
    public void wasNotAcknowledged(String key, Actor client) {
        Expect.that(
                client,
                Question.about("whether a put was acknowledged")
                        .answeredBy(it -> UseTheApi.as(it).wasAcknowledged(key)),
                is(false));
    }

    @StepDoc(order = 7, value = "The cluster accepts writes.")
    @Then("within {limit} a put of {string} = {string} by {client} is acknowledged")
    public void isAcknowledged(Duration limit, String key, String value, Actor client) {
        Expect.within(limit, client, new PutValue(key, value).isAcknowledged(), is(true));
    }

    @StepDoc(
            order = 8,
            value = "The key has the value, by a linearizable read at any node that serves it within 10 seconds.")
    @Then("{client} reads {string} = {string}")
    public void reads(Actor client, String key, String value) {
        Expect.that(client, TheKeyValue.of(key, ClusterRequests.TIMEOUT), is(value));
    }

    @StepDoc(order = 9, value = "The key does not exist.")
    @Then("{client} reads no {string}")
    public void readsNothing(Actor client, String key) {
        Expect.that(client, TheKeyValue.of(key, ClusterRequests.TIMEOUT), is(TheKeyValue.MISSING));
        warnIfPrefix(key);
    }

    @StepDoc(order = 10, value = "Repeats the read until it returns the value.")
    @Then("within {limit} {client} reads {string} = {string}")
    public void eventuallyReads(Duration limit, Actor client, String key, String value) {
        Expect.within(limit, client, TheKeyValue.of(key, Duration.ZERO), is(value));
    }

    @StepDoc(order = 11, value = "Repeats the read until the key is gone.")
    @Then("within {limit} {client} reads no {string}")
    public void eventuallyReadsNothing(Duration limit, Actor client, String key) {
        Expect.within(limit, client, TheKeyValue.of(key, Duration.ZERO), is(TheKeyValue.MISSING));
        warnIfPrefix(key);
    }

    @StepDoc(order = 12, value = "One linearizable read at one node.")
    @Then("{client} reads {string} = {string} at {turtle}")
    public void readsAt(Actor client, String key, String value, NodeSpec turtle) {
        Expect.that(client, TheKeyValue.at(turtle, RangeQuery.of(key)), is(value));
    }

    @StepDoc(order = 13, value = "Repeats the read at one node.")
    @Then("within {limit} {client} reads {string} = {string} at {turtle}")
    public void eventuallyReadsAt(Duration limit, Actor client, String key, String value, NodeSpec turtle) {
        Expect.within(limit, client, TheKeyValue.at(turtle, RangeQuery.of(key)), is(value));
    }

    @StepDoc(order = 14, value = "A serializable read needs no quorum, and may be stale.")
    @Then("a serializable read by {client} at {turtle} returns {string} = {string}")
    @And("{client} still reads what {turtle} has stored of {string}: {string}")
    public void readsSerializably(Actor client, NodeSpec turtle, String key, String value) {
        Expect.that(client, TheKeyValue.at(turtle, RangeQuery.of(key).serializable()), is(value));
    }

    @StepDoc(order = 15, value = "No acknowledged write of the client is lost, apart from those whose lease has ended.")
    @Then("within {limit} everything that {client} put is readable at every turtle")
    public void nothingIsLost(Duration limit, Actor client) {
        Expect.within(limit, client, TheWrites.lostFrom(theLab().turtles()), is(empty()));
    }

    @StepDoc(order = 16, value = "The same at one node.")
    @Then("within {limit} everything that {client} put is readable at {turtle}")
    public void nothingIsLostAt(Duration limit, Actor client, NodeSpec turtle) {
        Expect.within(limit, client, TheWrites.lostFrom(List.of(turtle)), is(empty()));
    }

    @StepDoc(
            order = 0,
            value = "Puts each row of a table of key and value. A first row with these two words is a header.")
    @Given("the initial keys:")
    public void theInitialKeys(DataTable table) {
        if (table.width() != 2) {
            throw new IllegalArgumentException("the table needs two columns: key and value");
        }
        var rows = table.cells();
        boolean hasHeader = "key".equalsIgnoreCase(rows.getFirst().getFirst())
                && "value".equalsIgnoreCase(rows.getFirst().getLast());
        for (var row : rows.subList(hasHeader && rows.size() > 1 ? 1 : 0, rows.size())) {
            puts(
                    theOperator(),
                    Objects.requireNonNullElse(row.getFirst(), ""),
                    Objects.requireNonNullElse(row.getLast(), ""));
        }
    }

    @StepDoc(order = 17, value = "No node commits a write now. The attempts change no key.")
    @Then("writes fail")
    public void writesFail() {
        writesFailWithin(Duration.ZERO);
    }

    @StepDoc(order = 18, value = "Repeats that check until it passes. An attempt can take two seconds to time out.")
    @Then("within {limit} writes fail")
    public void writesFailWithin(Duration limit) {
        Expect.within(limit, theOperator(), TheWrites.succeed(), is(false));
    }

    @StepDoc(order = 19, value = "Some node commits such a write.")
    @Then("within {limit} writes succeed")
    public void writesSucceed(Duration limit) {
        Expect.within(limit, theOperator(), TheWrites.succeed(), is(true));
    }

    @StepDoc(order = 20, value = "It exists, whatever it holds.")
    @Then("the key {string} exists")
    public void exists(String key) {
        Expect.that(theOperator(), TheKeys.countNamed(key, ClusterRequests.TIMEOUT), is(1L));
    }

    @StepDoc(order = 21, value = "Repeats that check until it passes.")
    @Then("within {limit} the key {string} exists")
    public void eventuallyExists(Duration limit, String key) {
        Expect.within(limit, theOperator(), TheKeys.countNamed(key, Duration.ZERO), is(1L));
    }

    @StepDoc(order = 22, value = "Every read during this time finds it, and at least one succeeds.")
    @Then("for {duration} the key {string} exists")
    public void keepsExisting(Duration length, String key) {
        Expect.that(theOperator(), TheKeys.stay(List.of(key), length), is(true));
    }

    @StepDoc(order = 23, value = "The number of keys with this prefix, such as registrations or the queue of a lock.")
    @Then("there is/are {count} key(s) under {string}")
    public void countIs(Long count, String prefix) {
        Expect.that(theOperator(), TheKeys.countUnder(prefix, ClusterRequests.TIMEOUT), is(count));
    }

    @StepDoc(order = 24, value = "Repeats that check until it passes.")
    @Then("within {limit} there is/are {count} key(s) under {string}")
    public void countIsEventually(Duration limit, Long count, String prefix) {
        Expect.within(limit, theOperator(), TheKeys.countUnder(prefix, Duration.ZERO), is(count));
    }

    private static void warnIfPrefix(String key) {
        if (key.endsWith("/")) {
            theWarnings()
                    .add("this step reads one key, and no prefix: you probably mean `there are no keys under \"%s\"`"
                            .formatted(key));
        }
    }
}
