package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;

import io.cucumber.datatable.DataTable;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.util.List;
import java.util.Objects;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.features.tasks.CommitTransaction;

/** Steps for transactions. */
@StepDoc("Transactions")
public final class TransactionSteps {

    @StepDoc(order = 1, value = "Compare-and-swap.")
    @When("{client} puts {string} = {string} if its value is {string}")
    public void comparesAndSwaps(Actor client, String key, String value, String expected) {
        commit(client, new CommitTransaction.Row("if", key, expected), value);
    }

    @StepDoc(order = 2, value = "Creates the key.")
    @When("{client} puts {string} = {string} if it does not exist")
    public void creates(Actor client, String key, String value) {
        commit(client, new CommitTransaction.Row("if missing", key, ""), value);
    }

    @StepDoc(
            order = 3,
            value = "Takes a table of operation, key and value."
                    + " The operations are `if`, `if missing`, `put` and `delete`.")
    @When("{client} commits the transaction:")
    public void commits(Actor client, DataTable table) {
        if (table.width() != 3) {
            throw new IllegalArgumentException("the table needs three columns: operation, key and value");
        }
        var rows = table.cells().stream().map(it -> new CommitTransaction.Row(cell(it, 0), cell(it, 1), cell(it, 2)));
        client.attemptsTo(CommitTransaction.of(rows.toList()));
    }

    @StepDoc(order = 4, value = "All comparisons of the client's last transaction held.")
    @Then("the transaction of {client} succeeded")
    public void succeeded(Actor client) {
        Expect.that(client, outcome(), is("succeeded"));
    }

    @StepDoc(order = 5, value = "A comparison did not hold, so nothing was written.")
    @Then("the transaction of {client} failed")
    public void failed(Actor client) {
        Expect.that(client, outcome(), is("failed"));
    }

    private static void commit(Actor client, CommitTransaction.Row condition, String value) {
        var put = new CommitTransaction.Row("put", condition.key(), value);
        client.attemptsTo(CommitTransaction.of(List.of(condition, put)));
    }

    private static String cell(List<String> row, int column) {
        return Objects.requireNonNullElse(row.get(column), "");
    }

    private static Question<String> outcome() {
        return Question.about(CommitTransaction.OUTCOME)
                .answeredBy(it -> Objects.requireNonNullElse(it.recall(CommitTransaction.OUTCOME), "no transaction"));
    }
}
