package turtlelab.features.abilities;

import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import turtlelab.features.lab.LabSlot;
import turtlelab.features.lab.ScenarioLab;

/** The Screenplay ability of an operator to start, kill, add and inspect nodes. */
public final class RunTheLab implements Ability {

    private final LabSlot slot;

    public RunTheLab(LabSlot slot) {
        this.slot = slot;
    }

    public static RunTheLab as(Actor actor) {
        return actor.abilityTo(RunTheLab.class);
    }

    public ScenarioLab lab() {
        return slot.lab();
    }

    @Override
    public String toString() {
        return "run the lab";
    }
}
