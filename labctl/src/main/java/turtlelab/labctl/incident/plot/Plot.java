package turtlelab.labctl.incident.plot;

import java.util.List;
import java.util.Optional;

/**
 * A scenario that reproduces one incident on real nodes.
 */
public interface Plot {
    /**
 * The scenario of the catalog's incident with this name.
 */
    static Plot of(String name) {
        return switch (name) {
            case "two-truths" -> new TwoTruths();
            case "amnesia" -> new Amnesia();
            case "no-space" -> new NoSpace();
            case "midnight" -> new Midnight();
            case "more-power" -> new MorePower();
            case "time-travel" -> new TimeTravel();
            case "yesterday" -> new Yesterday();
            case "molasses" -> new Molasses();
            default -> throw new IllegalArgumentException("no scenario for " + name);
        };
    }

    /**
 * Creates the lab and causes the failure.
 */
    Scene stage(Stage stage) throws InterruptedException;

    /**
 * Whether the scenario itself loses acknowledged orders, which is not held against the learner.
 */
    default boolean losesOrders() {
        return false;
    }

    /**
 * Whether the symptoms that the pager describes are visible from outside.
 */
    boolean shows(Scene scene) throws InterruptedException;

    /**
 * Checks the root cause; called only while writes succeed.
 * @return a sentence that does not reveal the cause; empty if it is repaired
 */
    Optional<String> unrepaired(Scene scene) throws InterruptedException;

    /**
 * The commands that repair the current state, as space-separated arguments of {@code labctl}.
 */
    List<String> solution(Scene scene) throws InterruptedException;
}
