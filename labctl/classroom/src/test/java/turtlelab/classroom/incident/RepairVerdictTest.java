package turtlelab.classroom.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairVerdictTest {
    private static final long BEGAN = IncidentFixtures.ATTEMPT.began();

    private static RepairVerdict.OrderEvidence lacking(String node, ShopOrder... orders) {
        return new RepairVerdict.OrderEvidence(node, Optional.of(List.of(orders)));
    }

    private static ShopOrder order(int number, long at) {
        return new ShopOrder(number, at, "turtle1", 5);
    }

    @ParameterizedTest
    @CsvSource({
        "Still slow., false, 2, Still slow.",
        ", false, 2, not every member is healthy",
        ", true, 2, three voters"
    })
    void theFirstProblemOfTheServiceDecides(String unmet, boolean isHealthy, int voters, String problem) {
        var verdict = RepairVerdict.ofService(
                        new RepairVerdict.ServiceEvidence(Optional.ofNullable(unmet), isHealthy, voters))
                .orElseThrow();

        assertThat(verdict.isPassed()).isFalse();
        assertThat(verdict.explain("orders.txt")).contains(problem);
        assertThat(verdict.stateAfterGivingUp()).isEqualTo(AttemptRecord.State.GIVEN_UP);
        assertThat(verdict.remarkFor(IncidentFixtures.ATTEMPT, false)).isEqualTo(IncidentAttempt.Kind.TOO_EARLY);
    }

    @Test
    void threeHealthyVotersWithAllOrdersAreRepaired() {
        assertThat(RepairVerdict.ofService(new RepairVerdict.ServiceEvidence(Optional.empty(), true, 3)))
                .isEmpty();
        assertThat(RepairVerdict.ofOrders(List.of(lacking("turtle1"), lacking("turtle2")))
                        .isPassed())
                .isTrue();
    }

    @Test
    void anOrderThatAnyNodeLacksIsLostOnce() {
        var verdict = RepairVerdict.ofOrders(List.of(
                lacking("turtle1", order(7, 0)), lacking("turtle2"), lacking("turtle3", order(7, 0), order(4, 0))));

        assertThat(verdict.isPassed()).isFalse();
        assertThat(verdict.explain("orders.txt"))
                .contains("lacks 2 of the writes acknowledged in orders.txt, first orders/00004");
        assertThat(verdict.stateAfterGivingUp()).isEqualTo(AttemptRecord.State.REPAIRED);
    }

    @Test
    void aNodeThatServesNoReadIsNoProofOfALoss() {
        var verdict = RepairVerdict.ofOrders(
                List.of(lacking("turtle1", order(7, 0)), new RepairVerdict.OrderEvidence("turtle2", Optional.empty())));

        assertThat(verdict.explain("")).contains("turtle2 serves no read");
        assertThat(verdict.lost()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, true, TOO_EARLY", "1, true, LOSS", "-1, false, LOSS"})
    void onlyTheLossThatTheIncidentBroughtIsExcused(
            long sinceBegin, boolean incidentLosesOrders, IncidentAttempt.Kind remark) {
        var verdict = RepairVerdict.ofOrders(List.of(lacking("turtle1", order(1, BEGAN + sinceBegin))));
        assertThat(verdict.remarkFor(IncidentFixtures.ATTEMPT, incidentLosesOrders))
                .isEqualTo(remark);
    }
}
