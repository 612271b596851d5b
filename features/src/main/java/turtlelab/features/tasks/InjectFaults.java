package turtlelab.features.tasks;

import java.util.List;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.base.Skip;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.FaultSpec;

/** Tasks that inject and heal faults, and stop and start nodes. */
public final class InjectFaults {

    private InjectFaults() {}

    /** Skips the scenario if its lab does not support this fault, or could not recover from it. */
    public static void skipUnlessPossible(ScenarioLab lab, FaultSpec fault) {
        var unsupported = new SupportedFaults(lab.live()).unsupportedReason(fault);
        Skip.unless(unsupported.isEmpty(), unsupported.orElse(""));
        if (fault.kind().isIrreversible()) {
            lab.requireDisposable("the fault " + fault.spelling());
        }
    }

    public static Performable with(FaultSpec fault) {
        return Task.where("{0} injects the fault " + fault.spelling(), (Actor actor) -> {
            RunProcesses.as(actor).prepareFault(fault);
            Waits.run(() -> RunTheLab.as(actor).lab().inject(fault));
            RunProcesses.as(actor).requireNoBypass();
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
            lab.resume(lab.live().spec().node(turtle.name()));
            lab.timeline().add("resumed: " + turtle.name());
        });
    }
}
