package turtlelab.labctl.quorum;

import java.util.ArrayList;
import java.util.List;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.common.quorum.Voters;

/**
 * A dry run of membership changes, applied one at a time.
 *
 * @param lines the output, in order
 * @param allowed whether every step is safe
 */
public record QuorumCalculation(List<String> lines, boolean allowed) {
    public QuorumCalculation {
        lines = List.copyOf(lines);
    }

    /** The changes to simulate: dead members removed, live members removed, members added. */
    public record Plan(int removeDead, int remove, int add, boolean asLearners) {}

    /** Simulates the plan for these voters, some of which may be down. */
    public static QuorumCalculation of(Voters now, Plan plan) {
        var calculation = new Simulation(now);
        calculation.lines.add(describe(now));
        calculation.each(plan.removeDead(), "remove a dead member", Simulation::removeDead);
        calculation.each(plan.remove(), "remove a member that is up", Simulation::removeLiving);
        calculation.each(
                plan.add(),
                plan.asLearners() ? "add a learner" : "add a voter",
                plan.asLearners() ? Simulation::addLearner : Simulation::addVoter);
        return new QuorumCalculation(calculation.lines, calculation.allowed);
    }

    private static String describe(Voters now) {
        var tolerance =
                now.hasQuorum() ? "writes go on, %d more may fail".formatted(now.tolerance()) : "writes have stopped";
        return now + ": " + tolerance + ".";
    }

    /** Formats one decision as output lines. */
    public static List<String> format(String what, QuorumVerdict verdict) {
        return switch (verdict) {
            case QuorumVerdict.Allowed(var calculation, var warning) -> {
                var lines = new ArrayList<>(List.of(what + ": safe. " + calculation));
                warning.ifPresent(it -> lines.add("  warning: " + it));
                yield lines;
            }
            case QuorumVerdict.Refused(var calculation, var fix) ->
                List.of(what + ": NOT safe. " + calculation, "  instead: " + fix);
        };
    }

    /** The mutable state of the dry run. */
    private static final class Simulation {
        private final List<String> lines = new ArrayList<>();
        private Voters now;
        private boolean allowed = true;

        Simulation(Voters now) {
            this.now = now;
        }

        private interface Step {
            QuorumVerdict take(Simulation calculation);
        }

        /** Stops at the first refused step, since later steps depend on it. */
        void each(int times, String what, Step step) {
            for (int i = 0; i < times && allowed; i++) {
                var verdict = step.take(this);
                lines.addAll(format(what, verdict));
                allowed = verdict.allowed();
            }
        }

        QuorumVerdict addVoter() {
            var verdict = QuorumGuard.addVoter(now);
            now = new Voters(now.started() + 1, now.unstarted(), now.voting() + 1);
            return verdict;
        }

        /** A learner is promoted before the next one comes. */
        QuorumVerdict addLearner() {
            var verdict = QuorumGuard.addLearner(now, 0);
            var promoted = QuorumGuard.promote(now);
            now = new Voters(now.started() + 1, now.unstarted(), now.voting() + 1);
            return verdict.allowed() ? promoted : verdict;
        }

        QuorumVerdict removeDead() {
            var verdict = now.down() == 0
                    ? new QuorumVerdict.Refused(now + ": no member is down.", "remove a live one")
                    : QuorumGuard.remove(now, false);
            now = verdict.allowed() ? afterRemoval(now.voting()) : now;
            return verdict;
        }

        QuorumVerdict removeLiving() {
            var verdict = QuorumGuard.remove(now, true);
            now = verdict.allowed() ? afterRemoval(now.voting() - 1) : now;
            return verdict;
        }

        private Voters afterRemoval(int healthy) {
            return new Voters(now.started() - 1, now.unstarted(), healthy);
        }
    }
}
