package turtlelab.features.steps;

import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.stream.Collectors;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.base.Clock;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.questions.TheHealth;
import turtlelab.features.questions.TheHealthSummary;
import turtlelab.labctl.lab.status.NodeHealth;

/** Steps for the lab as a whole and the health of its nodes. */
@StepDoc("The lab and its health")
public final class LabSteps {
    private static final int MAX_NODES = 9;
    private static final int LOG_LINES = 50;

    @StepDoc(
            order = 1,
            traits = StepDoc.Trait.PROVIDES_LAB,
            value = "Begins a scenario with a lab of the configured size, or with the running lab.")
    @Given("a healthy lab")
    public void aHealthyLab() throws InterruptedException {
        ScenarioLabHolder.current().provide(RunSettings.current().spec().nodes().size());
    }

    @StepDoc(
            order = 2,
            traits = StepDoc.Trait.PROVIDES_LAB,
            value = "The same with 1 to 9 nodes. It is skipped if the running lab has another size.")
    @Given("a healthy lab of {int} turtle(s)")
    public void aHealthyLabOf(int turtles) throws InterruptedException {
        ScenarioLabHolder.current().provide(checked(turtles));
    }

    @StepDoc(
            order = 3,
            traits = StepDoc.Trait.PROVIDES_LAB,
            value = "A lab whose other members were added while it ran.")
    @Given("a lab that has grown from 1 turtle to {int}, one member at a time")
    public void aGrownLab(int turtles) throws InterruptedException {
        ScenarioLabHolder.current().provideGrown(checked(turtles));
    }

    @StepDoc(order = 4, value = "Every node can serve a linearizable read now.")
    @Then("every turtle is healthy")
    public void everyTurtleIsHealthyNow() {
        everyTurtleIsHealthy(Duration.ZERO);
    }

    @StepDoc(order = 5, value = "Repeats that check until it passes.")
    @Then("within {limit} every turtle is healthy")
    @Then("within {limit} the lab is healthy")
    public void everyTurtleIsHealthy(Duration limit) {
        Expect.within(limit, theOperator(), TheHealth.unhealthyNodes(), is(empty()));
    }

    @StepDoc(order = 6, value = "The node can serve a linearizable read.")
    @Then("within {limit} {turtle} is healthy")
    public void isHealthy(Duration limit, NodeSpec turtle) {
        Expect.within(limit, theOperator(), TheHealth.of(theLab().known(turtle)), is(NodeHealth.HEALTHY));
    }

    @StepDoc(order = 7, value = "The node responds, but cannot serve a linearizable read.")
    @Then("within {limit} {turtle} is unhealthy")
    @And("within {limit} {turtle} answers that it is unhealthy")
    public void isUnhealthy(Duration limit, NodeSpec turtle) {
        Expect.within(limit, theOperator(), TheHealth.of(theLab().known(turtle)), is(NodeHealth.UNHEALTHY));
    }

    @StepDoc(order = 8, value = "The node's process has ended.")
    @Then("within {limit} {turtle} has exited")
    @And("within {limit} {turtle} has stopped by itself")
    public void hasExited(Duration limit, NodeSpec turtle) {
        Expect.within(limit, theOperator(), TheHealth.of(theLab().known(turtle)), is(NodeHealth.STOPPED));
    }

    @StepDoc(order = 9, value = "The end of the log of a node that has exited contains the text.")
    @Then("its log contains {string}")
    @And("its log says {string}")
    public void itsLogContains(String text) {
        var live = theLab().live();
        var log = theLab().turtles().stream()
                .filter(it -> live.process(it).isEmpty())
                .flatMap(it -> live.lastLogLines(it, LOG_LINES).stream())
                .collect(Collectors.joining("\n"));
        Expect.that(theOperator(), Question.about("the log").answeredBy(_ -> log), containsString(text));
    }

    @StepDoc(
            order = 10,
            value = "\"cluster is healthy\", \"cluster is degraded\" or,"
                    + " without a healthy quorum, \"cluster is unhealthy\".")
    @Then("within {limit} the health check reports {string}")
    public void theHealthCheckReports(Duration limit, String summary) {
        Expect.within(limit, theOperator(), TheHealth.ofCluster(), is(summary));
    }

    @StepDoc(order = 11, value = "The same by `etcdctl cluster-health`. It is skipped in a lab without the v2 API.")
    @Then("within {limit} the v2 health check reports {string}")
    @And("within {limit} labctl says {string}")
    public void theV2HealthCheckReports(Duration limit, String summary) {
        V2Steps.skipWithoutV2();
        Expect.within(limit, theOperator(), TheHealthSummary.ofLabctl(), is(summary));
    }

    @StepDoc(
            order = 12,
            value = "The fix that `labctl status` prints has this command, such as \"labctl replace turtle3\".")
    @Then("within {limit} labctl status advises {string}")
    public void statusAdvises(Duration limit, String command) {
        Expect.within(limit, theOperator(), TheHealth.advisedCommands(), hasItem(command));
    }

    @StepDoc(
            order = 13,
            traits = {StepDoc.Trait.NEEDS_NO_LAB, StepDoc.Trait.PLAIN_ACTION},
            value = "Lets a fault or workload act. To wait for a condition, use a `within` step.")
    @When("{duration} pass(es)")
    @When("I wait {duration}")
    public void timePasses(Duration length) throws InterruptedException {
        Clock.SYSTEM.pause(length);
    }

    private static int checked(int turtles) {
        if (turtles < 1 || turtles > MAX_NODES) {
            throw new IllegalArgumentException("a lab has 1 to %d turtles".formatted(MAX_NODES));
        }
        return turtles;
    }
}
