package turtlelab.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.fixture.ValidHistoryGenerator;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.Validity;

class CheckerTest {
    private static final OpReply UNKNOWN = OpReply.error(OpReply.Outcome.UNKNOWN, "no answer");

    private final HistoryBuilder history = new HistoryBuilder().put(2, "k", "one");

    private static OpReply wrote(long revision) {
        return OpReply.at(revision, true, List.of());
    }

    private static OpReply nothing(long revision) {
        return OpReply.at(revision, false, List.of());
    }

    private static OpRequest swap(String guarded, long revision) {
        return OpRequest.txn(new OpRequest.Guard(guarded, revision), List.of(), new OpRequest.Write("k", "two"));
    }

    private void queueTwo() {
        history.watched(3, "lock/1", "", 1)
                .watched(4, "lock/2", "", 2)
                .operation(OpRequest.withLease(OpRequest.Type.LOCK, 1), nothing(4));
    }

    private HistoryBuilder leased() {
        return history.operation(OpRequest.grant(7, 5), OpReply.ofLease(5))
                .operation(OpRequest.put("l", "v", 7), wrote(3))
                .watched(3, "l", "v", 7);
    }

    private HistoryBuilder faultInjected() {
        return history.then(at -> new HistoryLine.Injected(1, at, "kill a"));
    }

    @Test
    void aCorrectStoreHasNoViolations() {
        for (int seed = 0; seed < 50; seed++) {
            history.lines.clear();
            new ValidHistoryGenerator(seed, history.lines::add).generate(500);
            assertThat(history.verdict().validity()).as("seed %d", seed).isEqualTo(Validity.KEPT);
        }
    }

    @Test
    void aStaleReadIsDetectedByBothCheckersWithTheLinesThatShowIt() {
        history.put(3, "k", "two").got(2, "k", "one");
        assertThat(history.violated()).containsExactly(Guarantee.ORDER, Guarantee.REGISTERS);
        assertThat(history.verdict().lines()).containsOnlyKeys(4, 7, 10);
    }

    @Test
    void aReadThatOverlapsAWriteMayFindTheOldValue() {
        history.put(3, "k", "two").after(-3).got(2, "k", "one");
        assertThat(history.verdict().validity()).isEqualTo(Validity.KEPT);
    }

    @Test
    void aStaleSerializableReadIsAllowed() {
        history.put(3, "k", "two").operation(OpRequest.serializable("k"), HistoryBuilder.found(2, "k", "one"));
        assertThat(history.verdict().validity()).isEqualTo(Validity.KEPT);
        assertThat(history.verdict().allowedAnomalies()).hasSize(1);
    }

    @Test
    void aRangeMustHaveEveryKeyOfItsRevision() {
        history.put(3, "f/1", "x")
                .put(4, "f/2", "y")
                .operation(OpRequest.get("f/"), HistoryBuilder.found(4, "f/2", "y"));
        assertThat(history.violated()).containsExactly(Guarantee.ANSWERS);
    }

    @Test
    void aValueThatWasNeverWrittenIsDetected() {
        history.got(2, "k", "other");
        assertThat(history.violated()).containsExactly(Guarantee.ANSWERS, Guarantee.REGISTERS);
    }

    @Test
    void aSwapMustFailIfItsGuardFails() {
        history.operation(swap("k", 1), wrote(3)).watched(3, "k", "two", 0);
        assertThat(history.violated()).containsExactly(Guarantee.ANSWERS);
    }

    @Test
    void aSwapOfUnknownOutcomeMustAlsoRespectItsGuard() {
        history.operation(swap("k", 1), UNKNOWN).watched(3, "k", "two", 0);
        assertThat(history.violated()).containsExactly(Guarantee.ANSWERS);
    }

    @Test
    void aSwapWhoseGuardHoldsMustSucceed() {
        history.operation(swap("k", 2), nothing(2));
        assertThat(history.violated()).containsExactly(Guarantee.ANSWERS);
    }

    @Test
    void aLostWriteIsFoundThoughNobodyReadIt() {
        history.operation(OpRequest.put("k", "lost", 0), wrote(3)).put(4, "k", "two");
        assertThat(history.violated()).containsExactly(Guarantee.WRITES);
    }

    @Test
    void anUnknownWriteMayHappenLateOrNever() {
        history.operation(OpRequest.put("k", "never", 0), UNKNOWN)
                .operation(OpRequest.put("k", "late", 0), UNKNOWN)
                .put(3, "k", "two")
                .watched(4, "k", "late", 0)
                .got(4, "k", "late");
        assertThat(history.verdict().validity()).isEqualTo(Validity.KEPT);
    }

    @Test
    void anUnknownWriteMustNotHappenTwice() {
        history.operation(OpRequest.put("k", "two", 0), UNKNOWN)
                .watched(3, "k", "two", 0)
                .watched(4, "k", "two", 0);
        assertThat(history.violated()).containsExactly(Guarantee.WRITES);
    }

    @Test
    void aRefusedWriteMustNotHappen() {
        history.operation(OpRequest.put("k", "two", 0), OpReply.error(OpReply.Outcome.FAILED, "no"))
                .watched(3, "k", "two", 0);
        assertThat(history.violated()).containsExactly(Guarantee.WRITES);
    }

    @Test
    void aKeyMustNotVanishWithoutADelete() {
        history.deleted(3, "k");
        assertThat(history.violated()).containsExactly(Guarantee.WRITES);
    }

    @Test
    void aLeaseMayExpireAfterItsTtl() {
        leased().after(5000).deleted(4, "l");
        assertThat(history.verdict().validity()).isEqualTo(Validity.KEPT);
    }

    @Test
    void aKeepaliveRenewsTheFullTtl() {
        leased().after(3000)
                .operation(OpRequest.withLease(OpRequest.Type.KEEPALIVE, 7), OpReply.ofLease(5))
                .after(4900)
                .deleted(4, "l");
        assertThat(history.violated()).containsExactly(Guarantee.LEASES);
    }

    @Test
    void aRevocationOfUnknownOutcomeExcusesAnEarlyEnd() {
        leased().operation(OpRequest.withLease(OpRequest.Type.REVOKE, 7), UNKNOWN)
                .deleted(4, "l");
        assertThat(history.verdict().validity()).isEqualTo(Validity.KEPT);
    }

    @Test
    void theSecondInTheQueueMustWait() {
        queueTwo();
        history.operation(OpRequest.withLease(OpRequest.Type.LOCK, 2), nothing(4));
        assertThat(history.violated()).containsExactly(Guarantee.LOCKS);
    }

    @Test
    void fencingAHolderWhoseLeaseExpiredIsNoViolation() {
        queueTwo();
        history.deleted(5, "lock/1")
                .operation(OpRequest.withLease(OpRequest.Type.LOCK, 2), nothing(5))
                .operation(swap("lock/1", 3), nothing(5));
        assertThat(history.verdict().validity()).isEqualTo(Validity.KEPT);
        assertThat(history.verdict().allowedAnomalies()).hasSize(1);
    }

    @Test
    void hashesMustBeEqual() {
        history.lines.set(2, new HistoryLine.Hash("b", 0, 0, 9, 8));
        assertThat(history.violated()).containsExactly(Guarantee.HASHES);
    }

    @Test
    void membersMustEndAtOneRevision() {
        history.lines.set(2, new HistoryLine.Hash("b", 0, 0, 8, 7));
        assertThat(history.violated()).containsExactly(Guarantee.HASHES);
    }

    @Test
    void aMissingHashIsInconclusive() {
        history.lines.remove(2);
        assertThat(history.verdict().validity()).isEqualTo(Validity.UNPROVED);
    }

    @Test
    void faultsWithoutEffectAreInconclusive() {
        faultInjected().put(3, "k", "two").then(at -> new HistoryLine.Healed(1, at));
        assertThat(history.verdict().validity()).isEqualTo(Validity.UNPROVED);
    }

    @Test
    void writesMayFailWhileAFaultIsActive() {
        faultInjected()
                .operation(OpRequest.get("k"), UNKNOWN)
                .after(9000)
                .then(at -> new HistoryLine.Healed(1, at))
                .after(1900)
                .operation(OpRequest.put("k", "early", 0), UNKNOWN)
                .after(1000)
                .put(3, "k", "two");
        assertThat(history.verdict().validity()).isEqualTo(Validity.KEPT);
    }

    @Test
    void writesMustResumeAfterHealing() {
        faultInjected()
                .then(at -> new HistoryLine.Healed(1, at))
                .after(2100)
                .operation(OpRequest.put("k", "late", 0), UNKNOWN)
                .put(3, "k", "two");
        assertThat(history.violated()).containsExactly(Guarantee.RECOVERY);
    }

    @Test
    void anAbortedScriptIsInconclusive() {
        history.then(at -> new HistoryLine.End(at, "a does not start"));
        assertThat(history.verdict().validity()).isEqualTo(Validity.UNPROVED);
    }

    @Test
    void theLastKeyMustOutliveItsRewrite() {
        var read = OpRequest.ofLastKey(OpRequest.Type.READ_REWRITTEN);
        history.operation(OpRequest.ofLastKey(OpRequest.Type.REWRITE), nothing(3))
                .put(4, "k", "two");

        assertThat(history.operation(read, OpReply.at(4, false, List.of(new OpReply.Pair("the last key", "", 3))))
                        .violated())
                .isEmpty();
        assertThat(history.operation(read, nothing(4)).violated()).containsExactly(Guarantee.WRITES);
    }
}
