package turtlelab.features.tasks;

import java.util.List;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunCommands;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.provider.LabProvider;

/** Tasks that inject and heal faults, and stop and start nodes. */
public final class InjectFaults {

    private InjectFaults() {}

    public static Performable with(FaultSpec fault) {
        return Task.where("{0} injects the fault " + fault.spelling(), (Actor actor) -> {
            RunCommands.as(actor).markFault();
            Waits.run(() -> RunTheLab.as(actor).lab().inject(fault));
            RunCommands.as(actor).requireNoBypass();
        });
    }

    public static Performable healAll() {
        return LabOperation.task("{0} heals the lab", ScenarioLab::heal);
    }

    public static Performable byStopping(NodeSpec turtle) {
        return LabOperation.task("{0} stops " + turtle.name(), lab -> {
            lab.stop(List.of(lab.live().spec().node(turtle.name())));
            lab.timeline().add("stopped: " + turtle.name());
        });
    }

    public static Performable byStarting(NodeSpec turtle) {
        return LabOperation.task("{0} starts " + turtle.name(), lab -> {
            lab.start(List.of(lab.live().spec().node(turtle.name())));
            lab.timeline().add("started: " + turtle.name());
        });
    }

    public static Performable byResuming(NodeSpec turtle) {
        return LabOperation.task("{0} resumes " + turtle.name(), lab -> {
            LabProvider.of(lab.live()).resume(lab.live().spec().node(turtle.name()));
            lab.timeline().add("resumed: " + turtle.name());
        });
    }
}
