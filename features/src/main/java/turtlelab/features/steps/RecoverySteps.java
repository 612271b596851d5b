package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theTimeline;
import static turtlelab.features.steps.StepParameters.theWarnings;

import io.cucumber.java.After;
import io.cucumber.java.Scenario;
import io.cucumber.java.Status;
import io.cucumber.java.en.Then;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.BooleanSupplier;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.labctl.fault.outage.ClientProbe;
import turtlelab.labctl.timeline.CatchUpCheck;
import turtlelab.labctl.timeline.OutageJudge;
import turtlelab.labctl.timeline.PrintedValuesCheck;

/** Steps and checks about what a process has got from the cluster, before and after an outage. */
@StepDoc("Recovery from an outage")
public final class RecoverySteps {
    /** How long a process may still need for its recovery when the scenario's last step has passed. */
    private static final Duration GRACE = TestTimeouts.ofSeconds(30);

    /** Lets a process show that it exits right after its recovery. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(1);

    @StepDoc(order = 1, value = "It has an open watch on this key, or on keys with this prefix.")
    @Then("within {limit} the process {process} watches {string}")
    public void watches(Duration limit, String name, String prefix) {
        var process = processes().named(name);
        if (theLab().live().spec().tls()) {
            throw new AssertionError("TLS hides its watches: wait for a line that it prints, or use a lab without TLS");
        }
        var probe = new ClientProbe(theLab().live(), process.client());
        BooleanSupplier isWatching =
                () -> probe.read().watches().stream().anyMatch(it -> it.keys().overlaps(prefix));
        Waits.inTime(limit, () -> {
            var _ = Waits.until(limit, () -> isWatching.getAsBoolean() || !process.isRunning());
            ProcessChecks.isRunning(process.group());
            if (!isWatching.getAsBoolean()) {
                var watched = probe.read().watches().stream()
                        .map(it -> it.keys().describe())
                        .distinct()
                        .limit(5)
                        .toList();
                throw new AssertionError(
                        watched.isEmpty() ? "it has no open watch" : "it watches only " + String.join(", ", watched));
            }
        });
    }

    @StepDoc(
            order = 2,
            value = "For all its watches, its traffic shows that it has received or read again every change since the"
                    + " first fault, deletes included. It fails if none of its keys changed during an outage or"
                    + " another fault, or if the traffic cannot be read.")
    @Then("within {limit} the process {process} catches up")
    public void catchesUp(Duration limit, String name) throws InterruptedException {
        var process = processes().named(name);
        theLab().clients().updateTimeline();
        var check = new CatchUpCheck(theTimeline(), name, theTimeline().now());
        Waits.inTime(limit, () -> {
            var _ = Waits.until(
                    limit, () -> check.findProblem().filter(it -> !it.isFinal()).isEmpty());
            ProcessChecks.isRunning(process.group());
            check.findProblem().ifPresent(it -> {
                throw new AssertionError(it.text());
            });
        });
    }

    @StepDoc(
            order = 3,
            value = "Each value that these keys have when the step begins is in the output of its current run."
                    + " A value that was set during or after a client outage must have been printed since,"
                    + " and so must all values if none was.")
    @Then("within {limit} the process {process} prints every value under {string}")
    public void printsEveryValue(Duration limit, String name, String prefix) throws InterruptedException {
        var output = processes().named(name).group().outputView();
        var items = new ArrayList<>(ClusterRequests.expect(theLab().operator()
                .race(ClusterRequests.TIMEOUT, node -> node.call(it -> it.keys().under(prefix)))));
        items.removeIf(it -> it.value().isEmpty());
        theLab().clients().updateTimeline();
        var check = new PrintedValuesCheck(theTimeline(), name, output::text);
        if (items.isEmpty()) {
            throw new AssertionError(
                    "no key under \"%s\" has a value, so this step would check nothing".formatted(prefix));
        }
        Waits.inTime(limit, () -> {
            var _ = Waits.until(
                    limit,
                    () -> check.findProblem(items).isEmpty() || processes().hasEnded(name));
            var problem = check.findProblem(items);
            if (problem.isPresent()) {
                throw output.failure(problem.get());
            }
        });
    }

    /** Judges the traffic of a scenario whose steps have passed. It runs before the other checks of its end. */
    @After(order = Integer.MAX_VALUE)
    public void judgeTraffic(Scenario scenario) throws InterruptedException {
        if (scenario.getStatus() != Status.PASSED
                || ScenarioLabHolder.current().labIfAny().isEmpty()
                || processes().all().isEmpty()) {
            return;
        }
        theLab().updateTimeline();
        // A step about an obligation has judged the only outage, and has waited as long as the scenario allows.
        if (theTimeline().faults().isEmpty()
                || (ScenarioLabHolder.current().assessment().isPresent()
                        && theTimeline().faults().size() == 1)) {
            return;
        }
        theLab().clients().updateTimeline();
        var judge = new OutageJudge(theTimeline(), theTimeline().now());
        if (!theTimeline().outages().isEmpty()) {
            var _ = Waits.until(SETTLING_TIME, () -> false);
        }
        var _ = Waits.until(GRACE, () -> judge.doubts().stream().allMatch(OutageJudge.Doubt::isFinal));
        judge.doubts().forEach(it -> theWarnings().addAt(it.at(), it.text()));
        ScenarioLabHolder.current().setVerdicts(judge.verdicts());
    }

    private static RunProcesses processes() {
        return RunProcesses.as(theOperator());
    }
}
