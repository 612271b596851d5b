package turtlelab.labctl.incident.plot;

import java.util.List;
import java.util.Optional;

/** What makes one incident real. */
public interface Plot {
    /** The plot of the catalogue's incident of this name. */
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
            default -> throw new IllegalArgumentException("no plot for " + name);
        };
    }

    /** Raises the lab and brings it into trouble. */
    Scene stage(Stage stage) throws InterruptedException;

    /** Whether it loses acknowledged orders itself, which is then not the learner's doing. */
    default boolean losesOrders() {
        return false;
    }

    /** Whether the trouble can be seen from outside, as the pager tells it. */
    boolean shows(Scene scene) throws InterruptedException;

    /**
     * Asked while writes are acknowledged.
     *
     * @return a sentence that does not name the cause; empty when that is repaired
     */
    Optional<String> unrepaired(Scene scene) throws InterruptedException;

    /** The commands that repair it from here, without {@code labctl}; blanks part their words. */
    List<String> solution(Scene scene) throws InterruptedException;
}
