package turtlelab.features.lab;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import turtlelab.features.review.ReviewLog;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.scenario.TestPlan;

/**
 * The settings of all scenarios in this JVM. They are global because Cucumber creates the steps.
 *
 * @param spec the driver, engine and settings of every lab
 * @param sites provides a site for a number of nodes, or skips the scenario
 * @param evidence the folder for logs and histories
 * @param session the user's working directory and environment, for commands
 * @param seed the seed of random faults
 * @param tested collects the descriptions of the labs that were used
 * @param review collects what steps have learned about a program
 */
public record RunSettings(
        LabSpec spec,
        IntFunction<LabSite> sites,
        Path evidence,
        CliSession session,
        TestPlan.Strictness strictness,
        long seed,
        Set<String> tested,
        ReviewLog review) {

    private static final AtomicReference<RunSettings> CURRENT = new AtomicReference<>();

    /** The settings of a run that has used no lab yet. */
    public RunSettings(
            LabSpec spec,
            IntFunction<LabSite> sites,
            Path evidence,
            CliSession session,
            TestPlan.Strictness strictness,
            long seed) {
        this(spec, sites, evidence, session, strictness, seed, new ConcurrentSkipListSet<>(), new ReviewLog());
    }

    public static RunSettings current() {
        return Objects.requireNonNull(CURRENT.get(), "the runner has installed no settings");
    }

    /** Makes these the settings of all later scenarios. */
    public void install() {
        CURRENT.set(this);
    }
}
