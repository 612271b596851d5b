package turtlelab.features.joining;

import static net.serenitybdd.screenplay.EventualConsequence.eventually;
import static net.serenitybdd.screenplay.GivenWhenThen.seeThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static turtlelab.features.joining.AutoHostsFixture.theHosts;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.After;
import io.cucumber.java.AfterAll;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import net.serenitybdd.screenplay.Question;
import org.hamcrest.Matcher;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayException;
import turtlelab.drivers.exec.LabException;

/** Steps for the hosts of an automatic cluster. */
public final class AutoClusterSteps {
    private static final String KILLED = "the killed host";

    @Given("{int} hosts that volunteer for a cluster of {int}")
    public void hostsThatVolunteer(int hosts, int size) throws IOException, InterruptedException {
        theHosts().startHosts(hosts, size);
        areMembers(TestTimeouts.ofSeconds(60), hasSize(size));
    }

    @When("the operator asks for {int} members")
    public void asksFor(int size) throws InterruptedException {
        theHosts().cluster().size(size);
    }

    @When("somebody writes {int} where the size is kept")
    public void writes(int number) throws IOException, GatewayException {
        theHosts().write("" + number);
    }

    @When("the leading host is killed")
    public void leaderIsKilled() throws IOException, GatewayException, InterruptedException {
        theOperator().remember(KILLED, theHosts().killLeader());
    }

    @Then("within {limit} h1, h2 and h3 are members")
    public void firstThree(Duration limit) {
        areMembers(limit, is(List.of("h1", "h2", "h3")));
    }

    @Then("h4 waits as a volunteer")
    public void waits() {
        theOperator().should(seeThat(hosts("volunteer"), is(List.of("h4"))));
    }

    @Then("within {limit} {int} hosts are members")
    public void hasMembersWithin(Duration limit, int count) {
        areMembers(limit, hasSize(count));
    }

    @Then("{int} hosts are members")
    public void hasMembers(int count) {
        theOperator().should(seeThat(hosts("member"), hasSize(count)));
    }

    @Then("within {limit} {int} other hosts are members")
    public void others(Duration limit, int count) {
        areMembers(limit, hasSize(count));
        String killed = theOperator().recall(KILLED);
        areMembers(limit, not(hasItem(killed)));
        areMembers(limit, hasSize(count));
    }

    @Then("within {limit} the operator is told that {string}")
    public void reportsError(Duration limit, String error) {
        theOperator()
                .should(eventually(seeThat(error(), containsString(error)))
                        .waitingForNoLongerThan(limit.toMillis())
                        .milliseconds());
    }

    /** The remaining hosts cannot be reused and would only consume CPU. */
    @After("@uses-up-its-hosts")
    public void discardUsedHosts() throws InterruptedException {
        theHosts().clear();
    }

    @AfterAll
    public static void stopHosts() throws InterruptedException {
        theHosts().clear();
    }

    private static void areMembers(Duration limit, Matcher<? super List<String>> expected) {
        theOperator()
                .should(eventually(seeThat(hosts("member"), expected))
                        .waitingForNoLongerThan(limit.toMillis())
                        .milliseconds());
    }

    private static Question<List<String>> hosts(String state) {
        return Question.about("the hosts in state " + state).answeredBy(_ -> {
            try {
                return theHosts().inState(state);
            } catch (LabException _) {
                return List.of();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        });
    }

    private static Question<String> error() {
        return Question.about("what is wrong with the size").answeredBy(_ -> {
            try {
                var size = theHosts().cluster().snapshot().state().size();
                return size.error().orElse("nothing");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        });
    }
}
