package turtlelab.features.stage;

import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.exec.LabException;

/**
 * A holder of the running scenario's lab. Creating a lab takes seconds, so it is reused if the next scenario needs the same one and it can be healed. Used by one thread at a time.
 */
public final class LabSlot {

    private final SlotConfig config;
    private Optional<ScenarioLab> current = Optional.empty();

    /**
 * A node count known to have enough machines.
 */
    private int roomy;

    /**
 * A node count known to lack machines.
 */
    private int crowded = Integer.MAX_VALUE;

    /**
 * The error message about the missing machine.
 */
    private String lost = "";

    LabSlot(SlotConfig config) {
        this.config = config;
    }

    /**
 * The slot of this thread's scenario.
 */
    public static LabSlot currentSlot() {
        return LabSlotPool.ofThisRun().current();
    }

    /**
 * The current lab.
 */
    public ScenarioLab lab() {
        return current.orElseThrow(
                () -> new IllegalStateException("this scenario has raised no lab"));
    }

    /**
 * Provides a healthy lab with this many initial members.
 */
    public void provide(int turtles) throws InterruptedException {
        var wanted = ScenarioLab.Shape.bootstrapped(turtles);
        assumeEnoughMachines(turtles);
        if (!tryReuse(wanted)) {
            recreate(wanted);
        }
    }

    /**
 * Provides a healthy lab that grew from one member to this many.
 */
    public void provideGrown(int turtles) throws InterruptedException {
        assumeEnoughMachines(turtles);
        if (!tryReuse(new ScenarioLab.Shape(turtles, true))) {
            recreate(ScenarioLab.Shape.bootstrapped(1));
            new MembershipFixture(lab()).growTo(turtles);
        }
    }

    /** A scenario that wants more machines than there are is skipped. */
    private void assumeEnoughMachines(int turtles) throws InterruptedException {
        if (turtles > roomy && turtles < crowded) {
            try {
                ScenarioLab.planned(config, ScenarioLab.Shape.bootstrapped(turtles)).checkMachines();
                roomy = turtles;
            } catch (MachineLostException e) {
                crowded = turtles;
                lost = String.valueOf(e.getMessage());
            }
        }
        Assumptions.assumeTrue(
                turtles < crowded,
                () ->
                        "skipped: fewer than %d machines; TURTLES=%1$d (%s)"
                                .formatted(turtles, lost));
    }

    private boolean tryReuse(ScenarioLab.Shape wanted) throws InterruptedException {
        try {
            if (current.filter(lab -> lab.hasShape(wanted)).isEmpty()) {
                return false;
            }
            lab().heal();
            return true;
        } catch (LabException _) { // a lab that cannot be healed is replaced
            return false;
        }
    }

    private void recreate(ScenarioLab.Shape shape) throws InterruptedException {
        clear();
        var lab = ScenarioLab.planned(config, shape);
        current = Optional.of(lab);
        lab.up();
    }

    /** Takes the lab down, if there is one. */
    public void clear() throws InterruptedException {
        if (current.isPresent()) {
            current.get().down();
            current = Optional.empty();
        }
    }
}
