package turtlelab.checker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.WatchReply;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.Validity;

class CounterexamplesTest {
    private static final OpReply TIMEOUT = OpReply.error(OpReply.Outcome.UNKNOWN, "timed out");

    private final HistoryBuilder history = new HistoryBuilder().put(2, "k", "one");

    private String violations() {
        return history.verdict().results().stream()
                .flatMap(it -> it.violations().stream())
                .map(it -> it.kind().name() + " " + it.description() + " " + it.lines())
                .collect(Collectors.joining("\n"));
    }

    private Validity validity(Guarantee guarantee) {
        return history.verdict().results().stream()
                .filter(it -> it.guarantee() == guarantee)
                .findFirst()
                .orElseThrow()
                .validity();
    }

    private static OpReply wrote(long revision) {
        return OpReply.at(revision, true, List.of());
    }

    private HistoryBuilder leased() {
        return history.then(at -> new HistoryLine.Leader("a", at, 1))
                .operation(OpRequest.grant(7, 5), OpReply.ofLease(5))
                .operation(OpRequest.put("l", "v", 7), wrote(3))
                .watched(3, "l", "v", 7);
    }

    private void watch(long revision, long compacted, ObservedChange... changes) {
        history.then(at -> new HistoryLine.Watch(
                "a", at, at + 2, "", revision, List.of(new WatchReply(at + 1, List.of(changes), 0, compacted))));
    }

    @Test
    void twoDeletesCannotShareARevision() throws Exception {
        history.operation(OpRequest.delete("k"), wrote(3))
                .operation(OpRequest.delete("k"), wrote(3))
                .deleted(3, "k");
        assertThat(violations()).contains("REUSED_REVISION");
    }

    @Test
    void aPutOfUnknownOutcomeMustStillHaveItsLease() throws Exception {
        history.operation(OpRequest.put("x", "1", 0), TIMEOUT).watched(3, "x", "1", 9);
        assertThat(violations()).contains("WRONG_LEASE");
    }

    @Test
    void aLostWriteNamesWhatItsRevisionHolds() throws Exception {
        history.operation(OpRequest.put("x", "1", 0), wrote(2));
        assertThat(violations()).contains("revision 2 was [put k=one], but was later given to [put x=1]");
    }

    @Test
    void theLastKeyMayBeAbsentAtFirstButNeverOlderThanItsRewrite() throws Exception {
        var read = OpRequest.ofLastKey(OpRequest.Type.READ_REWRITTEN);
        history.operation(read, OpReply.at(2, false, List.of()));
        assertThat(violations()).isEmpty();
        history.operation(OpRequest.ofLastKey(OpRequest.Type.REWRITE), OpReply.at(4, false, List.of()))
                .operation(read, HistoryBuilder.found(3, "last", "v"));
        assertThat(violations()).contains("the last key was put at revision 4");
    }

    @Test
    void onlyAnEarlierDeleteExcusesALeasedKeyThatVanishes() throws Exception {
        leased().deleted(4, "l").operation(OpRequest.delete("l"), TIMEOUT);
        assertThat(violations()).contains("EARLY_EXPIRY", "but its key was gone");
    }

    @Test
    void aDeleteOfUnknownOutcomeIsNoExpiry() throws Exception {
        leased().operation(OpRequest.delete("l"), TIMEOUT).deleted(4, "l");
        assertThat(violations()).isEmpty();
    }

    @Test
    void aRevokedLeaseProvesNothingAboutExpiry() throws Exception {
        leased().after(4000)
                .operation(OpRequest.withLease(OpRequest.Type.REVOKE, 7), TIMEOUT)
                .deleted(4, "l");
        assertThat(List.of(validity(Guarantee.LEASES), validity(Guarantee.EXPIRY)))
                .containsOnly(Validity.UNTRIED);
    }

    @Test
    void aLeaseThatExpiresInTimeKeepsBothGuarantees() throws Exception {
        leased().after(6000).deleted(4, "l");
        assertThat(List.of(validity(Guarantee.LEASES), validity(Guarantee.EXPIRY)))
                .containsOnly(Validity.KEPT);
    }

    @Test
    void theKeysOfALeaseGoInOneRevision() throws Exception {
        leased().operation(OpRequest.put("m", "w", 7), wrote(4))
                .watched(4, "m", "w", 7)
                .after(6000)
                .deleted(5, "l");
        assertThat(violations()).contains("its key m existed afterwards");
        history.deleted(6, "m");
        assertThat(violations()).contains("its key m existed afterwards");
    }

    @Test
    void aCompactionThatAWatchReportedCannotBeGoneFromALaterHash() throws Exception {
        watch(1, 2);
        history.then(at -> new HistoryLine.Hash("a", at, 1, 9, 7));
        assertThat(violations()).contains("Revision 1 was reported as compacted");
    }

    @Test
    void aReadAfterAShortWatchIsNotOlderThanItsEvents() throws Exception {
        history.operation(OpRequest.put("k", "two", 0), TIMEOUT);
        watch(3, 0, new ObservedChange(3, "k", "two", 2, 0));
        history.got(2, "k", "one").watched(3, "k", "two", 0);
        assertThat(violations()).contains("STALE_REVISION");
    }

    @Test
    void theResultsComeInTheOrderOfTheGuarantees() throws Exception {
        assertThat(history.verdict().results())
                .extracting(CheckResult::guarantee)
                .containsExactly(Guarantee.values());
    }

    @Test
    void moreMembersThanTheCheckerCanTellApartAreRefused() throws Exception {
        var names = IntStream.range(0, 65).mapToObj(it -> "m" + it).toList();
        history.lines.set(0, HistoryBuilder.begin(2, "A lab", names, 0));
        assertThatThrownBy(history::verdict).hasMessageContaining("more than 64 members");
    }

    @Test
    void aLockNeedsAKeyOnItsLease() throws Exception {
        history.operation(OpRequest.lock("", 7, 0), OpReply.at(2, false, List.of()));
        assertThat(violations()).contains("without a key in its queue");
        history.watched(3, "lock/8", "", 0).operation(OpRequest.lock("", 8, 0), OpReply.at(3, false, List.of()));
        assertThat(violations()).contains("not attached to its lease");
    }

    @Test
    void aFencedWriteAfterTheLossOfTheLockIsAViolation() throws Exception {
        var write = OpRequest.txn(new OpRequest.Guard("lock/7", 3), List.of(), new OpRequest.Write("x", "1"));
        history.watched(3, "lock/7", "", 7)
                .operation(OpRequest.lock("", 7, 0), OpReply.at(3, false, List.of()))
                .deleted(4, "lock/7")
                .operation(write, wrote(5))
                .watched(5, "x", "1", 0);
        assertThat(violations())
                .contains("its lease and key had ended at 4", "should not have written, but did. [10, 12]");
    }

    @Test
    void aReadMayAskForTheNewestRevisionButNoLaterOne() throws Exception {
        history.operation(OpRequest.get("k").atRevision(2), HistoryBuilder.found(2, "k", "one"));
        assertThat(violations()).isEmpty();
        history.operation(OpRequest.get("k").atRevision(3), HistoryBuilder.found(2, "k", "one"));
        assertThat(violations()).contains("Revision 3 was read while the store was at 2");
    }

    @Test
    void aWrongRangeCitesTheEventOfTheKeyThatDiffers() throws Exception {
        var first = new OpReply.Pair("p/a", "1", 3);
        history.put(3, "p/a", "1")
                .put(4, "p/b", "2")
                .operation(OpRequest.get("p/"), OpReply.at(4, false, List.of(first)));
        assertThat(violations()).endsWith("[11, 13]");
        history.lines.removeLast();
        history.operation(
                OpRequest.get("p/"),
                OpReply.at(4, false, List.of(first, new OpReply.Pair("p/b", "2", 4), new OpReply.Pair("k", "one", 2))));
        assertThat(violations()).endsWith("[5, 13]");
    }

    @Test
    void aResponseBeyondTheWatchesIsUnproved() throws Exception {
        history.got(3, "k", "one");
        assertThat(validity(Guarantee.ANSWERS)).isEqualTo(Validity.UNPROVED);
    }

    @Test
    void availabilityCountsOnlyAfterTheToleranceAndAnOutageNamesItsKind() throws Exception {
        history.after(60_000)
                .then(at -> new HistoryLine.Injected(1, at, "kill b"))
                .then(at -> new HistoryLine.Healed(1, at))
                .got(2, "k", "one");
        assertThat(validity(Guarantee.AVAILABILITY)).isEqualTo(Validity.UNTRIED);
        history.after(60_000).got(2, "k", "one");
        assertThat(validity(Guarantee.AVAILABILITY)).isEqualTo(Validity.KEPT);
        for (int i = 0; i <= 60; i++) {
            history.operation(OpRequest.get("k"), TIMEOUT).after(999);
        }
        assertThat(violations()).contains("a served none of 61 reads in 60.000 s");
    }

    @Test
    void aWriteThatFailsUnderTheNextFaultIsNoSlowRecovery() throws Exception {
        history.then(at -> new HistoryLine.Injected(1, at, "kill a")).then(at -> new HistoryLine.Healed(1, at));
        history.then(at -> new HistoryLine.Injected(2, at, "kill b"))
                .after(3000)
                .operation(OpRequest.put("x", "1", 0), TIMEOUT);
        assertThat(violations()).isEmpty();
        history.then(at -> new HistoryLine.Healed(2, at)).after(2999).operation(OpRequest.put("x", "2", 0), TIMEOUT);
        assertThat(violations()).contains("SLOW_RECOVERY 3.000 s after healing");
    }

    @Test
    void anElectionIsAnEffectOfAFaultButTheFirstLeaderIsNot() throws Exception {
        history.then(at -> new HistoryLine.Injected(1, at, "kill a"))
                .then(at -> new HistoryLine.Leader("a", at, 1))
                .got(2, "k", "one");
        assertThat(history.verdict().validity()).isEqualTo(Validity.UNPROVED);
        assertThat(history.verdict().reason()).startsWith("The faults had no effect");
        history.then(at -> new HistoryLine.Leader("b", at, 2))
                .then(at -> new HistoryLine.Healed(1, at))
                .after(1500)
                .put(3, "k", "two")
                .operation(OpRequest.get("k"), TIMEOUT);

        var verdict = history.verdict();
        assertThat(verdict.validity()).isEqualTo(Validity.KEPT);
        assertThat(verdict.reason()).startsWith("The faults had an effect");
        assertThat(verdict.timeline().summary())
                .isEqualTo("Operations: 4 in 1 s, failed or unknown: 1. Faults: 1. Elections: 1.");
        assertThat(verdict.timeline().writing()).hasSize(2);
        assertThat(verdict.results().toString()).contains("at most 1.50");
    }

    @Test
    void aRunWhoseInjectedAnomalyGoesUnnoticedIsNotKept() throws Exception {
        assertThat(history.verdict().reason()).endsWith("no faults were injected.");
        history.lines.set(0, HistoryBuilder.begin(2, HistoryLine.Begin.ANOMALY_MARK, List.of("a", "b"), 0));
        assertThat(history.verdict().validity()).isEqualTo(Validity.UNPROVED);
        assertThat(history.verdict().reason()).startsWith("The injected anomaly was not detected");
    }
}
