package turtlelab.common.membership.auto;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.client.ProbedHealth.State;
import turtlelab.common.membership.auto.PlanAction.KeyOp;

/** Tests of the order of a decision's actions, and of its log entry. */
class ReconcilePlanTest {
    private static List<PlanAction> plan(ReconcileFixture builder) {
        return ReconcilePlan.of(builder.input(), builder.decide(), 7);
    }

    private static List<KeyOp> ops(PlanAction planAction) {
        return ((PlanAction.Write) planAction).ops();
    }

    @Test
    void aNominationNamesItsHostBeforeTheMemberIsThere() {
        var calls = plan(new ReconcileFixture().size(3).members("h1").offers("h1", "h2"));
        assertThat(ops(calls.getFirst()))
                .containsExactly(
                        new KeyOp.Put(AutoClusterKeys.NOMINATED + "h2", ReconcileFixture.url("h2")),
                        new KeyOp.PutWithTtl(AutoClusterKeys.START + "h2", "7", Duration.ofSeconds(30)));
        assertThat(calls.get(1)).isInstanceOf(PlanAction.Change.class);
        var entry = (KeyOp.Put) ops(calls.get(2)).getFirst();
        assertThat(entry.key()).isEqualTo("/_lab/auto/log/0000000001");
        assertThat(DecisionLogEntry.read(entry.value()))
                .contains(new DecisionLogEntry(
                        1,
                        7,
                        "nominate h2",
                        "1 of 3 members; h2 is next",
                        1,
                        3,
                        "1 voter needs 1 for a quorum; 1 is voting."
                                + " A learner does not vote, so the quorum is unchanged."));
    }

    @Test
    void aFailedHostIsPenalisedBeforeItIsRemoved() {
        var builder = new ReconcileFixture().size(3).members("h1", "h2").silent("h3", State.DEAD);
        var calls = plan(builder.offers("h1", "h2").key(AutoClusterKeys.FLAPS + "h3", "2"));
        assertThat(ops(calls.getFirst()))
                .contains(
                        new KeyOp.PutWithTtl(AutoClusterKeys.PENALTY + "h3", "3", Duration.ofMinutes(2)),
                        new KeyOp.PutWithTtl(AutoClusterKeys.FLAPS + "h3", "3", Duration.ofHours(1)));
        assertThat(calls.get(1)).isInstanceOf(PlanAction.Change.class);
        assertThat(ops(calls.get(2))).contains(new KeyOp.Delete(AutoClusterKeys.NOMINATED + "h3"));
    }

    @Test
    void aHostThatLeavesGracefullyIsNotPenalised() {
        var calls =
                plan(new ReconcileFixture().size(2).members("h1", "h2", "h3").offers("h1", "h2"));
        assertThat(calls.getFirst()).isInstanceOf(PlanAction.Change.class);
        assertThat(calls).hasSize(2);
    }

    /** Otherwise a stalled leader could overwrite a newer size with an older one. */
    @Test
    void aSizeIsAcceptedOnlyIfNoNewerOneWasRequested() {
        var builder = new ReconcileFixture()
                .size(3)
                .key(AutoClusterKeys.SIZE_2016, "5")
                .members("h1")
                .offers("h1");
        var write = (PlanAction.Write) plan(builder).getFirst();
        assertThat(write.ops()).contains(new KeyOp.Put(AutoClusterKeys.SIZE, "5"));
        assertThat(write.conditions())
                .containsExactlyInAnyOrder(
                        new PlanAction.Unchanged(AutoClusterKeys.SIZE, 2),
                        new PlanAction.Unchanged(AutoClusterKeys.SIZE_2016, 3),
                        new PlanAction.Unchanged(AutoClusterKeys.SIZE_2018, 0));
    }

    @Test
    void aNumberOfTheJournalIsGivenOnce() {
        var builder = new ReconcileFixture().size(2).members("h1", "h2", "h3").offers("h1", "h2");
        assertThat(((PlanAction.Write) plan(builder).getLast()).conditions())
                .containsExactly(new PlanAction.Unchanged("/_lab/auto/log/0000000001", 0));
    }

    @Test
    void aHoldDoesNothing() {
        assertThat(plan(new ReconcileFixture().size(3).members("h1"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0,30", "1,30", "2,60", "3,120", "5,480", "6,600", "99,600"})
    void thePenaltyDoublesUpToTenMinutes(int flaps, int seconds) {
        assertThat(ReconcilePolicy.penalty(flaps)).isEqualTo(Duration.ofSeconds(seconds));
    }

    @Test
    void theJournalKeepsTwoHundredDecisions() {
        var builder = new ReconcileFixture().size(2).members("h1", "h2", "h3").offers("h1", "h2");
        builder.key(AutoClusterKeys.LOG + "0000000250", "{}");
        var ops = ops(plan(builder).getLast());
        assertThat(ops.stream().map(KeyOp::key)).contains("/_lab/auto/log/0000000251", "/_lab/auto/log/0000000050");
        assertThat(DecisionLogEntry.read("{}")).isEmpty();
    }
}
