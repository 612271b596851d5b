package turtlelab.labctl.teach.incident.scenario;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.lab.LiveLab;

/** A scenario that reproduces one incident on real nodes. */
public interface IncidentScenario {
    /** The scenario of the catalog's incident with this name. */
    static IncidentScenario of(String name) {
        return switch (name) {
            case "two-truths" -> new SplitBootstrapScenario();
            case "amnesia" -> new StaleDiskScenario();
            case "no-space" -> new NoSpaceScenario();
            case "midnight" -> new CertExpiryScenario();
            case "more-power" -> new QuorumLossScenario();
            case "time-travel" -> new ClockSkewScenario();
            case "yesterday" -> new StaleRestoreScenario();
            case "molasses" -> new SlowLeaderScenario();
            default -> throw new IllegalArgumentException("no scenario for " + name);
        };
    }

    /** Why it cannot be set up in this lab, with the fix; the clause does not reveal the cause. */
    default Optional<String> obstacle(LiveLab lab) {
        return Optional.empty();
    }

    /** Creates the lab and causes the failure. */
    IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException;

    /**
     * Whether the scenario itself loses acknowledged orders, which is not held against the learner.
     */
    default boolean losesOrders() {
        return false;
    }

    /** Whether the symptoms that the pager describes are visible from outside. */
    boolean hasSymptoms(IncidentContext context) throws InterruptedException;

    /**
     * Checks the root cause; called only while writes succeed.
     *
     * @return a sentence that does not reveal the cause; empty if it is repaired
     */
    Optional<String> unrepaired(IncidentContext context) throws InterruptedException;

    /**
     * The commands that repair the current state, as space-separated arguments of {@code labctl}.
     */
    List<String> solution(IncidentContext context) throws InterruptedException;
}
