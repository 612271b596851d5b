package turtlelab.checker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.Validity;

/** Histories that look broken, but prove nothing against the cluster. */
class ExcusesAndRefusalsTest {
    private static final OpReply TIMEOUT = OpReply.error(OpReply.Outcome.UNKNOWN, "timed out");

    private final HistoryBuilder history = new HistoryBuilder().put(2, "k", "one");

    private void readsFailForAMinute() {
        for (int i = 0; i < 60; i++) {
            history.operation(OpRequest.get("k"), TIMEOUT).after(1000);
        }
    }

    private HistoryBuilder leased() {
        return history.then(at -> new HistoryLine.Leader("a", at, 1))
                .operation(OpRequest.grant(7, 5), OpReply.ofLease(5))
                .operation(OpRequest.put("l", "v", 7), OpReply.at(3, true, List.of()))
                .watched(3, "l", "v", 7);
    }

    @Test
    void failuresFarApartAreNoOutage() {
        for (int i = 0; i < 10; i++) {
            history.operation(OpRequest.get("k"), TIMEOUT).after(20_000);
        }
        assertThat(history.violated()).isEmpty();
    }

    @Test
    void aMemberIsExcusedOnlyWhileANodeIsStopped() {
        history.then(at -> new HistoryLine.ProcessState("b", at, false));
        readsFailForAMinute();
        assertThat(history.violated()).isEmpty();

        history.then(at -> new HistoryLine.ProcessState("b", at, true));
        readsFailForAMinute();
        assertThat(history.violated()).containsExactly(Guarantee.AVAILABILITY);
    }

    @Test
    void theAvailabilityOfAnExternalClusterIsNotChecked() {
        history.lines.set(0, HistoryBuilder.begin(1, "The cluster at a, b", List.of("a", "b"), 0));
        readsFailForAMinute();
        assertThat(history.verdict().results())
                .filteredOn(it -> it.guarantee() == Guarantee.AVAILABILITY)
                .extracting(CheckResult::validity)
                .containsExactly(Validity.UNTRIED);
    }

    @Test
    void everyElectionRestartsATtl() {
        leased();
        for (int i = 0; i < 10; i++) {
            history.after(12_000).then(at -> new HistoryLine.Leader("b", at, at));
        }
        assertThat(history.got(3, "l", "v").violated()).isEmpty();

        assertThat(history.after(16_000).got(3, "l", "v").violated()).containsExactly(Guarantee.EXPIRY);
    }

    @Test
    void aStallOfTheHostDoesNotMakeALeaseOverdue() {
        leased();
        stall(60);

        assertThat(history.got(3, "l", "v").violated()).isEmpty();
        assertThat(history.after(16_000).got(3, "l", "v").violated()).containsExactly(Guarantee.EXPIRY);
    }

    @Test
    void requestsThatFailBetweenStallsAreNoOutage() {
        for (int i = 0; i < 10; i++) {
            history.operation(OpRequest.get("k"), TIMEOUT);
            stall(2);
        }
        assertThat(history.violated()).isEmpty();

        readsFailForAMinute();
        assertThat(history.violated()).containsExactly(Guarantee.AVAILABILITY);
    }

    @Test
    void theRecoveryTimeBeginsAgainAfterAStall() {
        history.lines.set(0, HistoryBuilder.begin(2, "A lab", List.of("a", "b"), TimeUnit.SECONDS.toNanos(2)));
        history.then(at -> new HistoryLine.Injected(1, at, "kill a")).then(at -> new HistoryLine.Healed(1, at));
        stall(5);

        assertThat(history.operation(OpRequest.put("x", "1", 0), TIMEOUT).violated())
                .isEmpty();
        assertThat(history.after(3000)
                        .operation(OpRequest.put("x", "2", 0), TIMEOUT)
                        .violated())
                .containsExactly(Guarantee.RECOVERY);
    }

    private void stall(int seconds) {
        history.then(at -> new HistoryLine.Stall(at, at + TimeUnit.SECONDS.toNanos(seconds)))
                .after(seconds * 1000L);
    }

    @Test
    void aSlowWatchDoesNotMakeALeaseOverdue() {
        assertThat(leased().after(120_000).deleted(4, "l").violated()).isEmpty();
    }

    @Test
    void theKeyOfAWaiterThatGaveUpMayVanishEarly() {
        history.operation(OpRequest.grant(7, 5), OpReply.ofLease(5))
                .operation(OpRequest.lock("", 7, 0), TIMEOUT)
                .watched(3, "lock/7", "", 7)
                .deleted(4, "lock/7");
        assertThat(history.violated()).isEmpty();
    }

    @Test
    void aWatchMaySkipOnlyWhatWasCompacted() {
        var compacted = new ObservedChange(3, "x", "1", 1, 0);
        var kept = new ObservedChange(4, "y", "2", 1, 0);
        history.operation(OpRequest.put("x", "1", 0), TIMEOUT)
                .operation(OpRequest.put("y", "2", 0), TIMEOUT)
                .delivered("a", compacted, kept)
                .then(at -> new HistoryLine.Skipped("b", at, 3, 4));
        assertThat(history.delivered("b", kept).violated()).isEmpty();

        history.lines.removeLast();
        assertThat(history.put(5, "z", "3").violated()).containsExactly(Guarantee.WATCHES);
    }

    @Test
    void aDivergenceIsReportedWithItsCauseAndWithoutItsConsequences() {
        var txn = OpRequest.txn("k", new OpRequest.Write("x", "1")).atRevision(1);
        history.operation(txn, OpReply.Rejection.COMPACTED.reply())
                .operation(OpRequest.put("y", "2", 0), OpReply.at(3, true, List.of()))
                .delivered("a", new ObservedChange(3, "y", "2", 1, 0))
                .delivered("b", new ObservedChange(3, "x", "1", 1, 0), new ObservedChange(4, "y", "2", 1, 0));

        assertThat(history.verdict().results().stream().flatMap(it -> it.violations().stream()))
                .extracting(Counterexample::kind)
                .containsExactly(AnomalyKind.FAILED_WRITE_APPLIED, AnomalyKind.DIVERGING_MEMBERS);
    }

    @Test
    void aRepeatedValueIsRefused() {
        assertRefused(history.put(3, "k", "one"), "'put k=one' repeats the value of line 4");
    }

    @Test
    void aRepeatedLeaseIdIsRefused() {
        assertRefused(leased().operation(OpRequest.grant(7, 5), OpReply.ofLease(5)), "lease 7 was already requested");
    }

    @Test
    void aResponseWithoutARevisionIsRefused() {
        assertRefused(history.got(0, "k", "one"), "has no revision");
    }

    @Test
    void timesFromTwoClocksAreRefused() {
        history.then(at -> new HistoryLine.Operation(1, "a", at, at - 1, OpRequest.get("k"), TIMEOUT));
        assertRefused(history, "one clock");
    }

    private static void assertRefused(HistoryBuilder history, String reason) {
        assertThatThrownBy(history::verdict)
                .isInstanceOf(UncheckableHistoryException.class)
                .hasMessageContaining(reason);
    }
}
