package turtlelab.features.steps;

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;

import io.cucumber.java.After;
import io.cucumber.java.Before;
import io.cucumber.java.Scenario;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.serenitybdd.screenplay.Question;
import org.jspecify.annotations.Nullable;
import turtlelab.drivers.exec.FileTree;
import turtlelab.features.process.BackgroundWorkload;

/** Steps that record and check a history; one instance per scenario. */
@StepDoc("The checker")
public final class CheckerSteps {
    private Optional<BackgroundWorkload> workload = Optional.empty();
    private Optional<Path> evidence = Optional.empty();
    private @Nullable Scenario scenario;

    @Before
    public void remember(Scenario current) {
        scenario = current;
    }

    @StepDoc(order = 1, value = "Runs the default workloads of `labctl check` under a key prefix of their own.")
    @Given("a background workload is running")
    public void isRunning() throws IOException {
        if (evidence.isPresent()) {
            throw new IllegalStateException("a scenario has one background workload");
        }
        evidence = Optional.of(ScenarioHooks.evidenceFolder(Objects.requireNonNull(scenario)));
        var started =
                new BackgroundWorkload(theLab().variables(), evidence.get().resolve("history.jsonl"));
        workload = Optional.of(started);
        started.awaitStart(prefix -> theLab().operator().count(prefix) > 0);
    }

    @StepDoc(
            order = 2,
            value = "Stops the workload, and checks real-time order, reads and durability."
                    + " Heal the lab first: a history that cannot be checked fails the step.")
    @Then("the history is linearizable")
    public void isLinearizable() {
        expectNone("the problems of the history", requireWorkload().linearizabilityProblems());
    }

    @StepDoc(
            order = 3,
            value = "Stops the workload, and checks the longest time in which none of its writes succeeded.")
    @Then("the longest outage of the workload is at most {int} second(s)")
    public void hasNoLongerOutage(int seconds) {
        expectNone("the outages above the limit", requireWorkload().findOutageProblems(Duration.ofSeconds(seconds)));
    }

    private BackgroundWorkload requireWorkload() {
        return workload.orElseThrow(() ->
                new IllegalStateException("there is no history: begin with `Given a background workload is running`"));
    }

    private static void expectNone(String subject, List<String> problems) {
        Expect.that(theOperator(), Question.about(subject).answeredBy(_ -> problems), is(empty()));
    }

    /** Only a failed scenario keeps its history. */
    @After
    public void stopWorkload(Scenario finished) throws InterruptedException {
        var _ = Thread.interrupted();
        if (workload.isPresent()) {
            try (var _ = workload.get()) {
                if (workload.get().isRunning()) {
                    theLab().heal(); // it needs a quorum to delete its keys
                }
            }
        }
        if (!finished.isFailed()) {
            evidence.ifPresent(FileTree::remove);
        }
    }
}
