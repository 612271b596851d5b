package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theTimeline;
import static turtlelab.features.steps.StepParameters.theWarnings;

import io.cucumber.java.en.Then;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.process.BackgroundProcess;
import turtlelab.features.review.Assessment;
import turtlelab.features.review.ReviewLog;
import turtlelab.features.review.UsageText;
import turtlelab.labctl.timeline.EtcdUse;
import turtlelab.labctl.timeline.UsageLearner;

/** Steps that wait until a process uses etcd in some way. They read its traffic. */
@StepDoc("A process's use of etcd")
public final class UsageSteps {
    private static final Duration MAX_START = TestTimeouts.ofSeconds(60);
    private static final Duration MAX_SETTLING = TestTimeouts.ofSeconds(120);

    private static final String ENDPOINTS_ADVICE = "The variable ETCDCTL_ENDPOINTS has its URLs, separated by commas."
            + " Pass them on, as in --program './app --etcd \"$ETCDCTL_ENDPOINTS\"'.";

    /** A request that was last sent longer ago does not count as repeated. */
    private static final Duration RECENT = Duration.ofSeconds(2);

    @StepDoc(
            order = 1,
            value = "It has begun no new kind of use for this long. It gets 60 seconds to begin its work,"
                    + " and must have sent a request by then."
                    + " If it does not settle in two more minutes, that is a warning.")
    @Then("the process {process} has settled for {duration}")
    public void hasSettled(String name, Duration quiet) {
        var process = requireReadable(name);
        awaitStart(process);
        if (!Waits.until(MAX_SETTLING.plus(quiet), () -> learn(name).hasSettled(quiet) || !process.isRunning())) {
            theWarnings().add("the process " + name + " keeps using etcd in new ways, so later steps may miss some");
        }
        ProcessChecks.isRunning(process.group());
        var learner = learn(name);
        RunSettings.current()
                .review()
                .setUsage(new ReviewLog.Usage(learner.findUses(quiet), learner.findLongestPause()));
    }

    @StepDoc(order = 2, value = "It has renewed the lease of such a key, or has moved the key to a new lease.")
    @Then("within {limit} the process {process} keeps a key under {string} alive")
    public void keepsKeyAlive(Duration limit, String name, String prefix) {
        awaitUse(limit, name, prefix, Set.of(EtcdUse.Kind.LEASED_KEY));
    }

    @StepDoc(order = 3, value = "It has just read keys with this prefix, and not for the first time.")
    @Then("within {limit} the process {process} reads {string} repeatedly")
    public void readsRepeatedly(Duration limit, String name, String prefix) {
        awaitUse(limit, name, prefix, Set.of(EtcdUse.Kind.READ, EtcdUse.Kind.SERIALIZABLE_READ));
    }

    @StepDoc(order = 4, value = "The same for writes.")
    @Then("within {limit} the process {process} writes to {string} repeatedly")
    public void writesRepeatedly(Duration limit, String name, String prefix) {
        awaitUse(limit, name, prefix, Set.of(EtcdUse.Kind.WRITE));
    }

    private static void awaitStart(BackgroundProcess process) {
        var name = process.name();
        var _ = Waits.until(MAX_START, () -> learn(name).hasBegunWork() || !process.isRunning());
        Waits.run(theLab().clients()::updateTimeline);
        var bypass = RunProcesses.as(theOperator()).findBypass(process);
        if (bypass.isPresent()) {
            var observed = "it is connected to %s, which is none of its endpoints, so labctl misses requests"
                    .formatted(bypass.get());
            throw reject(
                    process, observed, "Turn off the setting by which it syncs its endpoints from the member list.");
        }
        if (!learn(name).hasBeenAnswered()) {
            var end = process.isRunning() ? "within %d s".formatted(MAX_START.toSeconds()) : "before it exited";
            throw reject(process, "it sent no request to its endpoints " + end, ENDPOINTS_ADVICE);
        }
    }

    private static AssertionError reject(BackgroundProcess process, String observed, String advice) {
        ScenarioLabHolder.current().setAssessment(Assessment.notTested(observed, advice));
        return process.group().outputView().failure(observed);
    }

    private static void awaitUse(Duration limit, String name, String prefix, Set<EtcdUse.Kind> kinds) {
        var process = requireReadable(name);
        BooleanSupplier isUsed = () -> learn(name).findUses(RECENT).stream()
                .anyMatch(it -> it.isOngoing() && kinds.contains(it.kind()) && it.concerns(prefix));
        Waits.inTime(limit, () -> {
            boolean isMet = Waits.until(limit, () -> isUsed.getAsBoolean() || !process.isRunning());
            ProcessChecks.isRunning(process.group());
            if (!isMet) {
                var seen = UsageText.describe(learn(name).findUses(RECENT));
                throw new AssertionError("its traffic does not show that. "
                        + (seen.isEmpty() ? "It has used no key." : String.join(" ", seen)));
            }
        });
    }

    private static BackgroundProcess requireReadable(String name) {
        var process = RunProcesses.as(theOperator()).named(name);
        if (theLab().live().spec().tls()) {
            throw new AssertionError("TLS hides its requests: use a lab without TLS");
        }
        return process;
    }

    private static UsageLearner learn(String name) {
        return new UsageLearner(theTimeline(), name);
    }
}
