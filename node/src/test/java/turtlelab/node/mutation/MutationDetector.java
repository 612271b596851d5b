package turtlelab.node.mutation;

import java.util.List;
import turtlelab.node.sim.check.InvariantViolation.Invariant;

/**
 * The test method that must detect a mutation.
 *
 * @param method relative to {@code turtlelab.node}, as {@code package.Class#method}
 * @param expectedTexts the failure message must contain one of these; empty if any assertion will
 *     do
 */
record MutationDetector(String method, List<String> expectedTexts) {
    private static final String TRIAL = "sim.bugs.MutantSimulation#";

    static MutationDetector test(String method) {
        return new MutationDetector(method, List.of());
    }

    /** A scripted Raft test, identified by its first words. */
    static MutationDetector script(String firstWords) {
        return new MutationDetector("consensus.raft.RaftInteractionTest#interactions", List.of(firstWords));
    }

    /** The simulator, which must report one of these violations. */
    static MutationDetector simulator(Invariant... violated) {
        return new MutationDetector(TRIAL + "invariantsHold", names(violated));
    }

    /** The simulator, with most faults aimed at the leader. */
    static MutationDetector leaderFaultSimulator(Invariant... violated) {
        return new MutationDetector(TRIAL + "invariantsHoldUnderLeaderFaults", names(violated));
    }

    /** The simulator of whole members, whose state is on a disk. */
    static MutationDetector wholeMembers(Invariant... violated) {
        return new MutationDetector(TRIAL + "invariantsHoldForFullMembers", names(violated));
    }

    /** Whether it runs for a minute on an unmutated node, which SimulationTest already covers. */
    boolean isLongRunning() {
        return method.startsWith(TRIAL);
    }

    boolean detects(Throwable failure) {
        return failure instanceof AssertionError
                && (expectedTexts.isEmpty()
                        || expectedTexts.stream().anyMatch(String.valueOf(failure.getMessage())::contains));
    }

    private static List<String> names(Invariant... violated) {
        return List.of(violated).stream().map(Enum::name).toList();
    }
}
