package turtlelab.features.tasks;

import java.util.List;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.fixture.ScenarioLab;
import turtlelab.labctl.fault.KillFault;
import turtlelab.labctl.fault.PauseFault;

/** Tasks that inject and heal faults. All faults are healed before the next scenario. */
public final class BreakTheLab {

    private BreakTheLab() {}

    public static Performable byKilling(List<NodeSpec> turtles) {
        var names = turtles.stream().map(NodeSpec::name).toList();
        return Operation.on(
                "{0} kills " + names,
                lab -> {
                    for (var turtle : turtles) {
                        new KillFault(lab.live(), turtle).inject();
                    }
                });
    }

    public static Performable byPausing(NodeSpec turtle) {
        return Operation.on(
                "{0} pauses " + turtle.name(), lab -> new PauseFault(lab.live(), turtle).inject());
    }

    /** Injects a fault given in `labctl fault add` syntax. */
    public static Performable with(String fault) {
        return Operation.on("{0} strikes: " + fault, lab -> lab.inject(fault));
    }

    /** Starts whatever was killed and resumes whatever was paused. */
    public static Performable healAll() {
        return Operation.on("{0} heals the lab", ScenarioLab::heal);
    }

    /** An interruptible operation on the lab. */
    interface Operation {
        void run(ScenarioLab lab) throws InterruptedException;

        static Performable on(String title, Operation operation) {
            return Task.where(
                    title,
                    actor -> {
                        try {
                            operation.run(RunTheLab.as(actor).lab());
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                            throw new IllegalStateException(e);
                        }
                    });
        }
    }
}
