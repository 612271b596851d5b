package turtlelab.features.joining;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.cucumber.java.After;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.discovery.dns.DnsLookupException;
import turtlelab.common.discovery.dns.SrvEndpoints;
import turtlelab.drivers.exec.LabException;
import turtlelab.features.joining.DnsLabFixture.Creation;

/** Steps for DNS discovery; one instance per scenario. */
public final class DnsSteps {
    private static final Duration READY_WITHIN = TestTimeouts.ofSeconds(30);

    private Optional<DnsLabFixture> fixture = Optional.empty();
    private String failure = "it did not fail";

    @After
    public void close() throws InterruptedException {
        if (fixture.isPresent()) {
            fixture.get().close();
        }
    }

    private DnsLabFixture fixture() {
        return fixture.orElseThrow(() -> new IllegalStateException("there is no name server"));
    }

    @Given("a name server for the lab's domain")
    public void aNameServer() {
        fixture = Optional.of(new DnsLabFixture(Duration.ZERO));
    }

    @Given("a name server that the second node sees {int} seconds late")
    public void aLateNameServer(int seconds) {
        fixture = Optional.of(new DnsLabFixture(Duration.ofSeconds(seconds)));
    }

    @When("a cluster of {int} is created by DNS")
    public void isCreated(int size) throws InterruptedException {
        fixture().create(new Creation(size, READY_WITHIN, false));
    }

    @When("a cluster of {int} is created by DNS with {int} seconds for DNS")
    public void creationFails(int size, int seconds) throws InterruptedException {
        try {
            fixture().create(new Creation(size, Duration.ofSeconds(seconds), false));
        } catch (LabException e) {
            failure = String.valueOf(e.getMessage());
        }
    }

    @When("a cluster of {int} is created by DNS, one node after the other")
    public void isCreatedOneByOne(int size) throws InterruptedException {
        fixture().create(new Creation(size, READY_WITHIN, true));
    }

    @Then("the domain leads to one cluster with {int} members")
    public void leadsToOneCluster(int members) throws InterruptedException {
        assertThat(fixture().findings())
                .containsExactly(
                        "%s leads to one cluster with %d members, all in DNS".formatted(DnsLabFixture.DOMAIN, members));
    }

    @Then("a client that knows only the domain finds {int} endpoints")
    public void findsEndpoints(int count) throws DnsLookupException {
        var srv = new SrvEndpoints(fixture().dns(Optional.empty()), RandomGenerator.getDefault());
        assertThat(srv.find(DnsLabFixture.DOMAIN, "", true)).hasSize(count);
    }

    @Then("the creation fails: {string}")
    public void fails(String reason) {
        assertThat(failure).contains(reason);
    }

    @Then("the domain is empty")
    public void isEmpty() {
        assertThat(fixture().records()).isZero();
    }

    @Then("within {limit} labctl finds {string}")
    public void labctlFinds(Duration limit, String what) {
        eventually(
                "labctl finds " + what,
                limit,
                fixture()::findings,
                found -> found.stream().anyMatch(it -> it.contains(what)));
    }
}
