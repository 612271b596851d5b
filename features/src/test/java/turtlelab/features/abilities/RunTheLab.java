package turtlelab.features.abilities;

import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import turtlelab.features.fixture.LabSlot;
import turtlelab.features.fixture.MembershipFixture;
import turtlelab.features.fixture.ScenarioLab;

/** The Screenplay ability of an operator to start, kill, add and inspect nodes. */
public final class RunTheLab implements Ability {

    private final LabSlot slot;

    public RunTheLab(LabSlot slot) {
        this.slot = slot;
    }

    public static RunTheLab as(Actor actor) {
        return actor.abilityTo(RunTheLab.class);
    }

    public LabSlot slot() {
        return slot;
    }

    public ScenarioLab lab() {
        return slot.lab();
    }

    public MembershipFixture membership() {
        return new MembershipFixture(slot.lab());
    }

    @Override
    public String toString() {
        return "run the lab";
    }
}
