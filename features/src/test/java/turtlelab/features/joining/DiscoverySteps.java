package turtlelab.features.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.cucumber.java.After;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.util.Optional;
import turtlelab.common.client.GatewayException;
import turtlelab.common.membership.join.JoinResult;

/** Steps for nodes that know only a discovery URL; one instance per scenario. */
public final class DiscoverySteps {
    private Optional<DiscoveryLabFixture> fixture = Optional.empty();
    private Optional<JoinResult> last = Optional.empty();

    @After
    public void close() throws InterruptedException {
        if (fixture.isPresent()) {
            fixture.get().close();
        }
    }

    private DiscoveryLabFixture fixture() {
        return fixture.orElseThrow(() -> new IllegalStateException("there is no discovery service"));
    }

    @Given("{int} turtles that were started with a discovery URL and nothing else")
    public void areStarted(int size) throws IOException, InterruptedException {
        fixture = Optional.of(new DiscoveryLabFixture(size));
        fixture().startAll();
    }

    @When("one more knocks there by the strategy {string}, with room for {int}")
    public void triesToJoin(String strategy, int maxMembers) throws InterruptedException {
        last = Optional.of(fixture().join(strategy, maxMembers));
    }

    @Then("they are one cluster of {int}, and {int} are registered")
    public void areOneCluster(int voters, int registered) throws IOException, GatewayException, InterruptedException {
        assertThat(fixture().voters(voters)).isEqualTo(voters);
        assertThat(fixture().listed()).isEqualTo(registered);
    }

    @Then("it is sent away: {string}")
    public void isRejected(String why) {
        assertThat(last)
                .get()
                .isInstanceOfSatisfying(
                        JoinResult.Refused.class,
                        refused -> assertThat(refused.reason()).contains(why));
    }
}
