package turtlelab.features.stage;

import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.exec.LabFailure;

/**
 * A holder of the running scenario's lab. Creating a lab takes seconds, so it is reused if the next scenario needs the same one and it can be healed. Used by one thread at a time.
 */
public final class Stage {

    private final Script script;
    private Optional<StagedLab> current = Optional.empty();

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

    Stage(Script script) {
        this.script = script;
    }

    /**
 * The slot of this thread's scenario.
 */
    public static Stage theStage() {
        return Stages.ofThisRun().mine();
    }

    /**
 * The current lab.
 */
    public StagedLab lab() {
        return current.orElseThrow(
                () -> new IllegalStateException("this scenario has raised no lab"));
    }

    /**
 * Provides a healthy lab with this many initial members.
 */
    public void raise(int turtles) throws InterruptedException {
        var wanted = StagedLab.Cast.founding(turtles);
        checkRoom(turtles);
        if (!isKept(wanted)) {
            raiseAfresh(wanted);
        }
    }

    /**
 * Provides a healthy lab that grew from one member to this many.
 */
    public void raiseGrown(int turtles) throws InterruptedException {
        checkRoom(turtles);
        if (!isKept(new StagedLab.Cast(turtles, true))) {
            raiseAfresh(StagedLab.Cast.founding(1));
            new Newcomers(lab()).growTo(turtles);
        }
    }

    /** A scenario that wants more machines than there are is skipped. */
    private void checkRoom(int turtles) throws InterruptedException {
        if (turtles > roomy && turtles < crowded) {
            try {
                StagedLab.planned(script, StagedLab.Cast.founding(turtles)).checkMachines();
                roomy = turtles;
            } catch (MachineLost e) {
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

    private boolean isKept(StagedLab.Cast wanted) throws InterruptedException {
        try {
            if (current.filter(lab -> lab.canPlay(wanted)).isEmpty()) {
                return false;
            }
            lab().heal();
            return true;
        } catch (LabFailure _) { // a lab that cannot be healed is replaced
            return false;
        }
    }

    private void raiseAfresh(StagedLab.Cast cast) throws InterruptedException {
        clear();
        var lab = StagedLab.planned(script, cast);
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
