package turtlelab.features.tasks;

import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLab;

/** An interruptible operation on the scenario's lab. */
public interface LabOperation {
    void run(ScenarioLab lab) throws InterruptedException;

    /** The operation as a task; {@code {0}} in the title stands for the actor. */
    static Performable task(String title, LabOperation operation) {
        return Task.where(
                title,
                (Actor actor) ->
                        Waits.run(() -> operation.run(RunTheLab.as(actor).lab())));
    }
}
