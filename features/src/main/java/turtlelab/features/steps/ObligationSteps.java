package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theTimeline;

import io.cucumber.java.en.Then;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import turtlelab.common.host.ProcSockets;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.base.Skip;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.process.BackgroundProcess;
import turtlelab.features.review.Assessment;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.timeline.Obligation;
import turtlelab.labctl.timeline.ObligationJudge;
import turtlelab.labctl.timeline.OutageSpan;
import turtlelab.labctl.timeline.OutageVerdict;

/**
 * Steps that judge one obligation of a process after its latest outage. Where the traffic cannot decide, they skip the
 * scenario with the reason.
 */
@StepDoc("Obligations after an outage")
public final class ObligationSteps {
    /** Lets a process show that it exits right after its recovery. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(1);

    @StepDoc(
            order = 1,
            value = "After an outage of its watches, it has received or read again what changed there meanwhile."
                    + " Like the next steps, it skips the scenario if the traffic cannot decide that.")
    @Then("within {limit} the process {process} gets every change under {string}")
    public void getsEveryChange(Duration limit, String name, String prefix) {
        claim(Obligation.GET_EVERY_CHANGE, limit, name, prefix);
    }

    @StepDoc(
            order = 2,
            value = "After its leases have expired, each key that it kept alive there is back,"
                    + " or has a successor in its folder.")
    @Then("within {limit} the process {process} has its leased keys under {string} again")
    public void hasLeasedKeys(Duration limit, String name, String prefix) {
        claim(Obligation.RESTORE_LEASED_KEYS, limit, name, prefix);
    }

    @StepDoc(order = 3, value = "After a lost response, it is served again, and any retry has changed nothing.")
    @Then("within {limit} the process {process} goes on without applying its change twice")
    public void writesOnce(Duration limit, String name) {
        claim(Obligation.WRITE_ONCE, limit, name, "");
    }

    @StepDoc(
            order = 4,
            value = "During an isolation or silence, its repeated reads are served again,"
                    + " and have stopped returning old values.")
    @Then("within {limit} the process {process} reads current values under {string}")
    public void readsCurrentValues(Duration limit, String name, String prefix) {
        claim(Obligation.READ_CURRENT_VALUES, limit, name, prefix);
    }

    @StepDoc(order = 5, value = "After its token has become invalid, it has logged in again, and is no longer refused.")
    @Then("within {limit} the process {process} is served with a new token")
    public void logsInAgain(Duration limit, String name) {
        claim(Obligation.LOG_IN_AGAIN, limit, name, "");
    }

    private static void claim(Obligation obligation, Duration limit, String name, String prefix) {
        var process = RunProcesses.as(theOperator()).named(name);
        var outage = ObligationJudge.findOutage(theTimeline(), name, obligation);
        if (outage.isEmpty() && process.isRunning()) {
            throw new IllegalStateException(
                    "the latest outage of the process " + name + " is none that tests this: put one before this step");
        }
        var assessment = outage.isPresent()
                ? judge(obligation, outage.get(), prefix, limit, process)
                : Assessment.exited(name, describeExit(process));
        ScenarioLabHolder.current().setAssessment(assessment);
        switch (assessment.verdict()) {
            case KEPT -> theTimeline().add("kept: " + assessment.observed());
            case BROKEN, EXITED -> throw new AssertionError(assessment.observed());
            case NOT_TESTED -> throw Skip.because(assessment.observed());
        }
    }

    private static Assessment judge(
            Obligation obligation, OutageSpan outage, String prefix, Duration limit, BackgroundProcess process) {
        Waits.run(theLab().clients()::updateTimeline);
        var judge = new ObligationJudge(
                theTimeline(), outage, obligation, prefix, theTimeline().now());
        var latest = new AtomicReference<>(judge.judge());
        var _ = Waits.until(limit, () -> latest.updateAndGet(_ -> judge.judge()).isFinal());
        var verdict = latest.get();
        if (verdict.result() == OutageVerdict.Result.EXITED || Waits.until(SETTLING_TIME, () -> !process.isRunning())) {
            process.awaitOutputUntil(theTimeline().now());
            var last = judge.judge();
            return last.result() == OutageVerdict.Result.NOT_TESTED
                    ? Assessment.of(obligation, last)
                    : Assessment.exited(process.name(), describeExit(process));
        }
        if (verdict.result() == OutageVerdict.Result.FAILED
                && outage.target().kind() == OutageKind.SILENCE
                && (!ProcSockets.areListed() || hasKeepalives(process, limit))) {
            return Assessment.notTested(
                    "it has not recovered, but it %s TCP keepalives, which the relay answers, unlike a lost peer"
                            .formatted(ProcSockets.areListed() ? "sends" : "may send"),
                    "To decide it, drop the packets of its open connections with a firewall.");
        }
        return Assessment.of(obligation, verdict.isFinal() ? verdict : verdict.after(limit));
    }

    private static boolean hasKeepalives(BackgroundProcess process, Duration limit) {
        var endpoints = new ClientEndpoints(theLab().live());
        var own = endpoints.all().stream()
                .filter(it -> it.client().equals(process.client()))
                .map(it -> ProcSockets.encode(endpoints.address(theLab().turtle(it.node()), it.port())))
                .toList();
        return ProcSockets.heldBy(process.group().pids())
                .anyMatch(it -> own.stream().anyMatch(it.remote()::endsWith) && it.sendsKeepaliveWithin(limit));
    }

    private static String describeExit(BackgroundProcess process) {
        return "it exited with " + process.group().await(Duration.ZERO).orElse(-1) + process.describeLastLine();
    }
}
