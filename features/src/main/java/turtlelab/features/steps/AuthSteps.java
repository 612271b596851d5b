package turtlelab.features.steps;

import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.util.function.Function;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.Login;
import turtlelab.common.client.RangeQuery;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.features.tasks.ManageUsers;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;

/** Steps for authentication and RBAC. */
@StepDoc("Users")
public final class AuthSteps {

    @StepDoc(order = 1, value = "Adds a user, with a role of the same name and no permissions.")
    @Given("a user {string} with the password {string}")
    public void aUser(String user, String password) {
        change(ManageUsers.byAdding(user, password));
    }

    @StepDoc(order = 2, value = "The access is `read`, `write` or `read and write`.")
    @Given("the user {string} may {access} keys under {string}")
    public void mayAccess(String user, String access, String prefix) {
        change(ManageUsers.byGranting(user, access, prefix));
    }

    @StepDoc(
            order = 3,
            value = "Adds the user root, as whom your commands then log in."
                    + " Clients are anonymous until they log in.")
    @Given("authentication is enabled")
    public void isEnabled() {
        change(ManageUsers.byEnablingAuthentication());
    }

    @StepDoc(order = 4, value = "The client's later requests use this login.")
    @When("{client} logs in as {string} with the password {string}")
    public void logsIn(Actor client, String user, String password) {
        UseTheApi.as(client).logIn(new Login(user, password));
    }

    @StepDoc(
            order = 5,
            value = "The put fails because of a missing permission or a failed login,"
                    + " and not with any other error.")
    @Then("{client} is denied a put of {string}")
    public void isDeniedAPut(Actor client, String key) {
        theLab().beforeWriting(key);
        expectDenial(client, it -> it.put(key, "denied").map(_ -> true));
    }

    @StepDoc(order = 6, value = "The same for a read.")
    @Then("{client} is denied a read of {string}")
    public void isDeniedARead(Actor client, String key) {
        expectDenial(client, it -> it.get(RangeQuery.of(key)).map(_ -> true));
    }

    private static void expectDenial(Actor client, Function<NodeClient, NodeResult<Boolean>> request) {
        var result = UseTheApi.as(client).requests().retry(ClusterRequests.TIMEOUT, it -> request.apply(it));
        var outcome = result instanceof NodeResult.Failure<Boolean>(var why)
                ? (ClusterRequests.isDenial(why) ? "denied" : why)
                : "allowed";
        Expect.that(client, Question.about("the request").answeredBy(_ -> outcome), is("denied"));
    }

    private static void change(Performable task) {
        theLab().changeForGood("changing users");
        theOperator().attemptsTo(task);
    }
}
