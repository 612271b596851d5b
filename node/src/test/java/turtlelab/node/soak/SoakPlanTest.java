package turtlelab.node.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SoakPlanTest {
    private static final int SEEDS = 200;

    @Test
    void theSameSeedGivesTheSamePlan() {
        assertThat(actions(7, 50)).isEqualTo(actions(7, 50)).isNotEqualTo(actions(8, 50));
    }

    @Test
    void everythingHappensWithinAFewRounds() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var kinds = actions(seed, 19).stream().map(Object::getClass).distinct();
            assertThat(kinds).as("seed %d", seed).hasSize(SoakAction.class.getPermittedSubclasses().length);
        }
    }

    @Test
    void thereAreAlwaysEnoughMembersAndNeverTooMany() {
        for (int seed = 0; seed < SEEDS; seed++) {
            int members = SoakPlan.MIN_MEMBERS;
            for (var soakAction : actions(seed, 200)) {
                members += soakAction instanceof SoakAction.Add ? 1 : soakAction instanceof SoakAction.Remove ? -1 : 0;
                assertThat(members).as("seed %d", seed).isBetween(SoakPlan.MIN_MEMBERS, SoakPlan.MAX_MEMBERS);
            }
        }
    }

    private static List<SoakAction> actions(long seed, int min) {
        var plan = new SoakPlan(seed);
        var actions = new ArrayList<SoakAction>();
        while (actions.size() < min) {
            plan.next().forEach(step -> actions.add(step.action()));
        }
        return actions;
    }
}
