package turtlelab.node.planted;

import java.util.List;
import turtlelab.node.sim.check.Violation.Promise;

/**
 * The test method that must detect a mutation.
 * @param method relative to {@code turtlelab.node}, as {@code package.Class#method}
 * @param verdicts the failure message must contain one of these; empty if any assertion will do
 */
record Judge(String method, List<String> verdicts) {
    private static final String TRIAL = "sim.bugs.MutantSimulation#";

    static Judge test(String method) {
        return new Judge(method, List.of());
    }

    /**
 * A scripted Raft test, identified by its first words.
 */
    static Judge script(String firstWords) {
        return new Judge("consensus.raft.RaftInteractionTest#interactions", List.of(firstWords));
    }

    /**
 * The simulator, which must report one of these violations.
 */
    static Judge simulator(Promise... broken) {
        return new Judge(TRIAL + "invariantsHold", names(broken));
    }

    /**
 * The simulator, with most faults aimed at the leader.
 */
    static Judge simulatorOfFallingLeaders(Promise... broken) {
        return new Judge(TRIAL + "invariantsHoldUnderLeaderFaults", names(broken));
    }

    /** The simulator of whole members, whose state is on a disk. */
    static Judge wholeMembers(Promise... broken) {
        return new Judge(TRIAL + "invariantsHoldForFullMembers", names(broken));
    }

    /**
 * Whether it runs for a minute on an unmutated node, which SimulationTest already covers.
 */
    boolean isPatient() {
        return method.startsWith(TRIAL);
    }

    boolean convicts(Throwable said) {
        return said instanceof AssertionError
                && (verdicts.isEmpty()
                        || verdicts.stream().anyMatch(String.valueOf(said.getMessage())::contains));
    }

    private static List<String> names(Promise... broken) {
        return List.of(broken).stream().map(Enum::name).toList();
    }
}
