package turtlelab.features.abilities;

import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.features.lab.ScenarioLabHolder;

/** The Screenplay ability of an operator to start, kill, add and inspect nodes. */
public final class RunTheLab implements Ability {

    private final ScenarioLabHolder holder;

    public RunTheLab(ScenarioLabHolder holder) {
        this.holder = holder;
    }

    public static RunTheLab as(Actor actor) {
        return actor.abilityTo(RunTheLab.class);
    }

    public ScenarioLab lab() {
        return holder.lab();
    }

    @Override
    public String toString() {
        return "run the lab";
    }
}
